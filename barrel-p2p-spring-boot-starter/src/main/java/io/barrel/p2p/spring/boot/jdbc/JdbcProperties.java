package io.barrel.p2p.spring.boot.jdbc;

import io.barrel.p2p.internal.base.error.ConfigChecks;
import io.barrel.p2p.internal.protocol.replica.OnConflict;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.jdbc.JdbcFenceProperties.InitializeSchema;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * What the cluster keeps in the application's database.
 *
 * @param enabled Whether the cluster uses the application's DataSource.
 * @param initializeSchema In which databases the node creates missing tables: in all, only in embedded ones such as H2,
 *     or in none.
 * @param tablePrefix Prefix of the tables' names.
 * @param moved Whether this node's database is a copy that replaces the database of the running nodes. Set it on the
 *     new nodes during a move, and remove it afterwards.
 * @param discovery Discovery through a table.
 * @param store The store for maps, reminders and jobs.
 * @param outbox Reminders in the caller's transaction.
 * @param exactlyOnce Deduplication of exactlyOnce runs.
 * @param lease Leases for the scope, for locks, and for exclusive elections and jobs.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".jdbc")
public record JdbcProperties(
        @DefaultValue("false") boolean enabled,
        @DefaultValue("embedded") InitializeSchema initializeSchema,
        @DefaultValue("p2p_") String tablePrefix,
        @DefaultValue("false") boolean moved,
        @DefaultValue Discovery discovery,
        @DefaultValue Store store,
        @DefaultValue Outbox outbox,
        @DefaultValue ExactlyOnce exactlyOnce,
        @DefaultValue Lease lease)
        implements AopInfrastructureBean {

    /**
     * Discovery through a table.
     *
     * @param enabled Whether nodes find each other through the table p2p_node.
     */
    public record Discovery(@DefaultValue("true") boolean enabled) {}

    /**
     * The store for maps, reminders and jobs.
     *
     * @param enabled Whether maps, reminders and the state of jobs are stored in the table p2p_entry.
     * @param reconcilePeriod How often the table and the cluster are compared, so that each gets the changes that it
     *     lacks.
     * @param onConflict What a starting node does if its data directory belongs to another database, or is ahead of a
     *     restored one. With merge, it copies the directory's entries into the tables. With table, the tables win. With
     *     reset, which is for development, they win even if they are new and empty.
     */
    public record Store(
            @DefaultValue("true") boolean enabled,
            @DefaultValue("2m") Duration reconcilePeriod,
            @Nullable OnConflict onConflict) {

        /** Checks the bounds. */
        public Store {
            ConfigChecks.range(
                    "jdbc.store.reconcile-period", reconcilePeriod, Duration.ofSeconds(1), Duration.ofHours(1));
        }
    }

    /**
     * Reminders in the caller's transaction.
     *
     * @param enabled Whether the reminders of a transaction use the transactional outbox p2p_outbox.
     */
    public record Outbox(@DefaultValue("true") boolean enabled) {}

    /**
     * Deduplication of exactlyOnce runs.
     *
     * @param enabled Whether exactlyOnce methods are available. Their runs are recorded in the table p2p_run.
     * @param retention How long the record of an exactlyOnce run is kept. A duplicate run after that time is not
     *     detected.
     * @param maxConcurrentRuns Maximum number of exactlyOnce methods that run at once on a node. Each holds a
     *     connection, so the default follows from the size of the connection pool.
     */
    public record ExactlyOnce(
            @DefaultValue("true") boolean enabled,
            @DefaultValue("14d") Duration retention,
            @Nullable Integer maxConcurrentRuns) {

        /** Checks the bounds. */
        public ExactlyOnce {
            ConfigChecks.range("jdbc.exactly-once.retention", retention, Duration.ofMinutes(1), Duration.ofDays(3_650));
            if (maxConcurrentRuns != null) {
                ConfigChecks.range("jdbc.exactly-once.max-concurrent-runs", maxConcurrentRuns, 1, 10_000);
            }
        }
    }

    /**
     * Leases for the scope, for locks, and for exclusive elections and jobs.
     *
     * @param enabled Whether leases are kept in the table p2p_lease. Without them, both sides of a network partition
     *     can work.
     * @param always Whether every election, job, ShedLock lock and reminder topic takes a lease in the database. Set
     *     it if the instances cannot reach each other.
     */
    public record Lease(
            @DefaultValue("true") boolean enabled,
            @DefaultValue("false") boolean always) {}
}
