package io.barrel.p2p.spring.boot.jdbc;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.beans.factory.annotation.Qualifier;

/**
 * Qualifies the {@code DataSource} bean that has the tables of {@code barrel.p2p.jdbc}, instead of the primary one. The
 * bean need not be a default candidate. {@link JdbcFence} ignores it: a fence belongs with the data it protects.
 */
@Target({ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Qualifier
public @interface P2pDataSource {}
