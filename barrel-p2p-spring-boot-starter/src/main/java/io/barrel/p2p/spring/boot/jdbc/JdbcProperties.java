package io.barrel.p2p.spring.boot.jdbc;

import io.barrel.p2p.internal.base.error.ConfigChecks;
import io.barrel.p2p.internal.protocol.replica.OnConflict;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.jdbc.JdbcFenceProperties.InitializeSchema;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * What the cluster keeps in the application's database.
 *
 * @param enabled Whether the cluster uses the application's DataSource.
 * @param initializeSchema When to create missing tables.
 * @param tablePrefix Prefix of the tables' names.
 * @param moved Whether this database replaces the one of which it is a copy. Unset it after the move.
 * @param discovery Discovery through a table.
 * @param store The store for maps, reminders and jobs.
 * @param outbox Reminders in the caller's transaction.
 * @param exactlyOnce Deduplication of exactlyOnce runs.
 * @param lease Leases for exclusive elections, jobs and locks.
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
        @DefaultValue Lease lease) {

    /**
     * Discovery through a table.
     *
     * @param enabled Whether to discover nodes through table p2p_node.
     */
    public record Discovery(@DefaultValue("true") boolean enabled) {}

    /**
     * The store for maps, reminders and jobs.
     *
     * @param enabled Whether to store maps, reminders and jobs in table p2p_entry.
     * @param reconcilePeriod Interval between reconciliations of table and cluster.
     * @param onConflict What wins if the data directory is of another database, or ahead of a restored one.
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
     * @param enabled Whether scheduleAfterCommit and cancelAfterCommit use the transactional outbox p2p_outbox.
     */
    public record Outbox(@DefaultValue("true") boolean enabled) {}

    /**
     * Deduplication of exactlyOnce runs.
     *
     * @param enabled Whether to record exactlyOnce runs in table p2p_run.
     * @param retention How long runs are recorded. A later duplicate is not detected.
     * @param maxConcurrentRuns Maximum concurrent exactlyOnce runs on a node. By default, the pool size decides.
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
     * Leases for exclusive elections, jobs and locks.
     *
     * @param enabled Whether exclusive elections, jobs and locks use table p2p_lease.
     * @param always Whether every election, job, lock and reminder topic takes a lease.
     */
    public record Lease(
            @DefaultValue("true") boolean enabled,
            @DefaultValue("false") boolean always) {}
}
