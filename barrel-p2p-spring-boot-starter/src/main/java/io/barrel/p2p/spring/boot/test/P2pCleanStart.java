package io.barrel.p2p.spring.boot.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Starts each test of a Spring test class without the maps, reminders and job state of earlier tests.
 *
 * <p>Before each test method, and before its transaction, {@code @Sql} scripts and {@code @BeforeEach} methods, the
 * context is paused and restarted on the test's thread. Meanwhile the node's entries are deleted, and with a database
 * also its rows of the outbox, runs and leases. The test begins when the node is synchronized again. Tests that share
 * a context or a cluster must not run in parallel. A context without a node is left alone.
 *
 * <p>The node must be isolated. A test fails with an {@link IllegalStateException}, and nothing is deleted, if it sets
 * a data directory, seed nodes, or the name of a cluster in a database.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
public @interface P2pCleanStart {}
