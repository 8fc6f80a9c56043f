package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.scope.Scope;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Records the occurrences of methods with {@code exactlyOnce} in the table {@code p2p_run}. Any thread. */
public final class RunRecords implements MeterBinder {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.jdbc.RunRecords");

    /** An interrupt does not end a statement, and an interrupted run has this long to return. */
    private static final Duration LOCK_WAIT = Duration.ofSeconds(10);

    private final DataSource dataSource;
    private final RunTable table;
    private final Scope scope;
    private final LongAdder duplicates = new LongAdder();

    /**
     * What this node has done since the application started.
     *
     * @param duplicates runs that were skipped, because their occurrence was recorded already
     */
    public record Status(long duplicates) {}

    /**
     * Creates it without a connection.
     *
     * @param scope the scope of this node
     * @param retention how long a record is kept
     */
    public RunRecords(Database database, Scope scope, Duration retention) {
        this(database, scope, new RunTable(database, retention, LOCK_WAIT));
    }

    RunRecords(Database database, Scope scope, RunTable table) {
        this.dataSource = database.dataSource() instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource())
                : database.dataSource();
        this.scope = scope;
        this.table = table;
    }

    /** The data source on which the transaction of a run must be: as for a transaction manager, that behind a transaction-aware proxy. */
    public DataSource dataSource() {
        return dataSource;
    }

    /** Needs no statement. */
    public Status status() {
        return new Status(duplicates.sum());
    }

    /** Prepares the record of an attempt. Called before its transaction begins: for a job, it uses a connection. */
    public Entry prepare(Occurrence occurrence) {
        String topic = occurrence.topic();
        return new Entry(
                topic == null ? RunKey.ofJob(scopeOf(occurrence), occurrence) : RunKey.ofReminder(topic, occurrence));
    }

    /**
     * The scope in which a job's occurrence is recorded. While a rolling update turns the scope on or off, the nodes of an
     * application share the job with and without it, so the first attempt decides for all. That row is committed at once:
     * two scopes of one application must not wait for each other's runs.
     */
    private String scopeOf(Occurrence occurrence) {
        String own = scope.name().orElse("");
        String first =
                table.insertOrGetScope(RunKey.ofJobScope(scope.application().orElse(""), own, occurrence));
        return own.isEmpty() || first.isEmpty() ? first : own;
    }

    /** Deletes a batch of expired records, and returns whether there may be more. */
    boolean prune() {
        return table.deleteExpired() == RunTable.BATCH;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        FunctionCounter.builder("barrel.p2p.jdbc.run.duplicates", duplicates, LongAdder::sum)
                .description("Duplicate exactlyOnce runs skipped")
                .register(registry);
    }

    /** The record of one attempt. Used in its transaction. */
    public final class Entry {

        private final RunKey key;
        private final long writer = ThreadLocalRandom.current().nextLong();

        private Entry(RunKey key) {
            this.key = key;
        }

        /**
         * Inserts it. If another run of the occurrence has an open transaction, waits for the result.
         *
         * @return false if another run has committed; then the transaction must be rolled back
         * @throws RuntimeException if it is not known whether one will
         */
        public boolean insert() {
            if (!TransactionSynchronizationManager.hasResource(dataSource)) {
                throw new IllegalStateException("The transaction manager does not share its JDBC connection, so "
                        + key.text() + " cannot be recorded in its transaction. With JPA, set a JpaDialect that does");
            }
            try {
                if (table.insert(key, writer)) {
                    return true;
                }
            } catch (TransientDataAccessException e) {
                throw new IllegalStateException(
                        "Could not record " + key.text()
                                + " in p2p_run: another run of it may have an open transaction",
                        e);
            }
            duplicates.increment();
            log.atInfo().log("{} is skipped: p2p_run shows that it has run already", key.text());
            return false;
        }

        /**
         * Checks that a commit would include it.
         *
         * @throws IllegalStateException if the database has ended the transaction
         */
        public void verify() {
            try {
                if (!table.isPending(key, writer)) {
                    throw aborted(null);
                }
            } catch (DataAccessException e) {
                throw aborted(e);
            }
        }

        private IllegalStateException aborted(@Nullable Throwable cause) {
            return new IllegalStateException(
                    "The transaction of " + key.text()
                            + " was aborted: its connection broke, or the method caught the exception of a failed statement",
                    cause);
        }
    }
}
