package io.barrel.p2p.spring.boot.jdbc;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Where {@link JdbcFence} stores fencing tokens.
 *
 * @param table Table for fencing tokens, optionally schema-qualified.
 * @param initializeSchema When JdbcFence creates its table.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".jdbc-fence")
public record JdbcFenceProperties(
        @DefaultValue(JdbcFence.TABLE) String table,
        @DefaultValue("embedded") InitializeSchema initializeSchema) {

    /**
     * When the table is created. Spring Boot's own type is not used, because applications without a database do not
     * have it.
     */
    public enum InitializeSchema {
        /** In any database. */
        ALWAYS,
        /** Only in an embedded database, which lives in the memory of the application. */
        EMBEDDED,
        /** Never: the application creates it, for example with Flyway or Liquibase. */
        NEVER
    }
}
