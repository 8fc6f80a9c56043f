package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.spring.boot.internal.jdbc.AutoCommitConnection.Work;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ScriptUtils;
import org.springframework.util.StringUtils;

/** Checks and creates the tables. */
public final class Schema {

    /** How the URLs of in-memory databases begin. */
    private static final List<String> EMBEDDED = List.of("jdbc:h2:mem:", "jdbc:hsqldb:mem:", "jdbc:derby:memory:");

    private static final Map<String, String> COLUMNS = Map.of(
            "p2p_node", "cluster_name, node_name, address, created_at, renewed_at",
            "p2p_entry", JdbcSharedStore.COLUMNS,
            "p2p_outbox", "id, cluster_name, entry_key, entry_version, entry_value",
            "p2p_run", "cluster_name, run_key, occurrence, scope_name, writer, expires_at",
            "p2p_lease", "cluster_name, lease_name, scope_name, application, holder, term, renewals, expires_at");

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.jdbc.Schema");

    private final Database database;

    /** Creates an instance without a connection. */
    public Schema(Database database) {
        this.database = database;
    }

    /** Whether a database is in the memory of this process. */
    public static boolean isEmbedded(DataSource dataSource) {
        String url = new JdbcTemplate(dataSource)
                .execute((Connection connection) ->
                        String.valueOf(connection.getMetaData().getURL()));
        return EMBEDDED.stream().anyMatch(url::startsWith);
    }

    /** Creates a table, which is named with the default prefix, from its part of the dialect's script. */
    public void create(String table) {
        String script = read(new ClassPathResource(database.dialect().script(), Schema.class.getClassLoader()));
        int from = script.indexOf("create table " + table);
        int next = script.indexOf("create table ", from + 1);
        String name = database.sql(table);
        // The name of an index takes no schema.
        String part = database.sql(script.substring(from, next < 0 ? script.length() : next))
                .replace("index " + name, "index " + StringUtils.unqualify(name));
        try {
            create(name, part, database::autoCommit);
        } catch (BlockedTableException e) {
            throw e.asInvalidConfiguration();
        }
    }

    /**
     * Runs a script unless the table that it begins with exists. Several nodes may do so at the same time.
     *
     * @param commit runs statements and commits them
     */
    public static void create(String table, String script, Consumer<Work<?>> commit) {
        if (readFailure(table, "1", commit) == null) {
            return;
        }
        // Drivers do not agree on how to report a missing table. Any other cause fails the creation too.
        try {
            commit.accept(jdbc -> jdbc.execute((Connection connection) -> {
                ScriptUtils.executeSqlScript(
                        connection, new ByteArrayResource(script.getBytes(StandardCharsets.UTF_8), table));
                return true;
            }));
        } catch (DataAccessException e) {
            if (String.valueOf(e.getMessage()).contains("create index")) {
                throw e;
            }
            // Another node may have created the table first, and then creates its indexes too.
            DataAccessException failure = readFailure(table, "1", commit);
            if (failure instanceof BlockedTableException) {
                failure.addSuppressed(e);
                throw failure;
            }
            if (failure != null) {
                throw e;
            }
        }
    }

    /**
     * Checks that a table has its columns, and can be read.
     *
     * @param part the property that turns off what uses the table
     * @throws InvalidConfigurationException if it is missing, forbidden or locked
     */
    public void require(String table, String part) {
        String name = database.sql(table);
        DataAccessException failure =
                readFailure(name, Objects.requireNonNull(COLUMNS.get(table)), database::autoCommit);
        if (failure instanceof BlockedTableException blocked) {
            throw blocked.asInvalidConfiguration();
        }
        if (failure instanceof BadSqlGrammarException) {
            throw new InvalidConfigurationException(
                    "jdbc.enabled",
                    true,
                    ("needs the table %s (%s). Add %s from the starter's jar to your migrations, or set"
                                    + " barrel.p2p.jdbc.initialize-schema=always, or barrel.p2p.%s=false")
                            .formatted(name, reason(failure), database.dialect().script(), part),
                    failure);
        }
        if (failure != null) {
            throw failure;
        }
    }

    /**
     * Checks, without a change, that the database user may take leases.
     *
     * @throws InvalidConfigurationException if it lacks a privilege for that
     */
    public void requireLeasePrivileges() {
        String columns = COLUMNS.get("p2p_lease");
        try {
            database.autoCommit(jdbc -> jdbc.update(database.sql("update p2p_lease set renewals = 0 where 1 = 0"))
                    + jdbc.update(database.sql("insert into p2p_lease (" + columns + ") select " + columns
                            + " from p2p_lease where 1 = 0")));
        } catch (DataAccessException e) {
            if (Dialect.isForbidden(e)) {
                throw new InvalidConfigurationException(
                        "jdbc.enabled",
                        true,
                        ("cannot write the table %s (%s), whose leases keep work from running twice. Grant the database"
                                        + " user INSERT, UPDATE and DELETE on it, or set"
                                        + " barrel.p2p.claim.during-partition=availability")
                                .formatted(database.sql("p2p_lease"), reason(e)),
                        e);
            }
            log.atDebug().setCause(e).log("The privileges for leases are unknown; a lease that fails is reported");
        }
    }

    /** Why the columns cannot be read; null if they can. */
    private static @Nullable DataAccessException readFailure(String table, String columns, Consumer<Work<?>> commit) {
        try {
            commit.accept(jdbc -> jdbc.queryForList("select " + columns + " from " + table + " where 1 = 0"));
            return null;
        } catch (CannotGetJdbcConnectionException e) {
            // A login can be refused or time out too, which says nothing about the table.
            return e;
        } catch (DataAccessException e) {
            if (Dialect.isForbidden(e)) {
                return new BlockedTableException(
                        table,
                        "Grant the database user the privileges to read and write it. MySQL and MariaDB also refuse a"
                                + " table that does not exist in this way",
                        e);
            }
            if (Dialect.isTimeout(e)) {
                return new BlockedTableException(
                        table,
                        "Another session probably holds a lock on it, as a migration or a restore does. Start the"
                                + " application again when that lock is released",
                        e);
            }
            return e;
        }
    }

    private static String reason(DataAccessException failure) {
        return String.valueOf(failure.getMostSpecificCause().getMessage())
                .lines()
                .findFirst()
                .orElse("");
    }

    /** The text of a script. */
    public static String read(ClassPathResource script) {
        try {
            return script.getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Thrown if a table cannot be read because a privilege is missing or another session has locked it. */
    private static final class BlockedTableException extends DataAccessException {

        private static final long serialVersionUID = 1L;

        private final String detail;

        BlockedTableException(String table, String advice, DataAccessException cause) {
            this("read the table %s (%s). %s".formatted(table, reason(cause), advice), cause);
        }

        private BlockedTableException(String detail, DataAccessException cause) {
            super("Cannot " + detail, cause);
            this.detail = detail;
        }

        InvalidConfigurationException asInvalidConfiguration() {
            return new InvalidConfigurationException("jdbc.enabled", true, "cannot " + detail, this);
        }
    }
}
