package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.scope.Scope;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.QueryTimeoutException;

/**
 * Records the occurrences of methods with {@code exactlyOnce} in the table {@code p2p_run}. Any thread may call it; it
 * shares only a counter and a concurrent map. An {@link Entry} is confined to the thread of its run.
 */
public final class RunRecords implements MeterBinder {

    static final String LOGGER = "io.barrel.p2p.spring.boot.jdbc.RunRecords";

    private static final Logger log = LoggerFactory.getLogger(LOGGER);

    /** What to do about a method that needs a tenant. */
    public static final String TENANT_FIX =
            "Remove exactlyOnce from a method that selects a tenant, and store Occurrence.id() under a unique key in the tenant's transaction.";

    /**
     * How long a duplicate waits for the first run's open transaction. An interrupt does not end a statement, so this
     * is no longer than the time that an interrupted run has to return.
     */
    private static final Duration LOCK_WAIT = Duration.ofSeconds(10);

    private final Database database;
    private final DataSource dataSource;
    private final RunTable table;
    private final Scope scope;
    private final LongAdder duplicates = new LongAdder();
    private final Map<String, String> misrouted = new ConcurrentHashMap<>();

    /**
     * What this node has done since the application started.
     *
     * @param duplicates runs that were skipped, because their occurrence was recorded already
     */
    public record Status(long duplicates) {}

    /**
     * Creates an instance without a connection.
     *
     * @param scope the scope of this node
     * @param retention how long a record is kept
     */
    public RunRecords(Database database, Scope scope, Duration retention) {
        this(database, scope, new RunTable(database, retention, LOCK_WAIT));
    }

    RunRecords(Database database, Scope scope, RunTable table) {
        this.dataSource = database.targetDataSource();
        this.database = database;
        this.scope = scope;
        this.table = table;
    }

    /** The data source of a run's transaction: as for a transaction manager, that behind a transaction-aware proxy. */
    public DataSource dataSource() {
        return dataSource;
    }

    /** The counters of this node. Needs no statement. */
    public Status status() {
        return new Status(duplicates.sum());
    }

    /** Examines the data source for one method. Needs a connection, and with {@code maySample} two in a run. */
    public Routing newRouting(boolean maySample) {
        return new Routing(dataSource, database.dialect(), maySample);
    }

    /** Reports that the transaction of a method cannot follow its tenant. */
    public void reportMisrouted(String method, String cause) {
        misrouted.putIfAbsent(method, cause);
    }

    /** The causes that were reported, by method. */
    public Map<String, String> misrouted() {
        return Map.copyOf(misrouted);
    }

    /** Throws unless the table can be written. */
    void probe() {
        table.insertOrGetScope(RunKey.ofProbe());
    }

    /** Prepares the record of an attempt. Called before its transaction begins: it may use a connection. */
    public Entry prepare(Occurrence occurrence) {
        String topic = occurrence.topic();
        if (topic == null) {
            return new Entry(RunKey.ofJob(scopeOf(occurrence), occurrence));
        }
        table.requireKey();
        return new Entry(RunKey.ofReminder(topic, occurrence));
    }

    /**
     * The scope in which a job's occurrence is recorded. While a rolling update turns the scope on or off, the nodes of
     * an application share the job with and without it, so the first attempt decides for all. That row is committed at
     * once: two scopes of one application must not wait for each other's runs.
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

    /** The record of one attempt. */
    public final class Entry {

        private final RunKey key;
        private final long writer = ThreadLocalRandom.current().nextLong();

        private Entry(RunKey key) {
            this.key = key;
        }

        /**
         * Inserts the record. If another run of the occurrence has an open transaction, waits for that to end.
         *
         * @return false if another run has committed; then the transaction must be rolled back
         * @throws ConcurrencyFailureException if it is not known whether another run will commit
         */
        public boolean insert() {
            try {
                return table.insert(key, writer);
            } catch (ConcurrencyFailureException | QueryTimeoutException e) {
                String message = "Could not record " + key.text()
                        + database.sql(" in p2p_run: another run of it may have an open transaction");
                log.atWarn().log("{}", message);
                throw new ConcurrencyFailureException(message, e);
            }
        }

        /** Throws unless the committed record is durable. Called outside the transaction. */
        public void confirm() {
            if (!table.confirm(key)) {
                throw new ConcurrencyFailureException("The record of " + key.text() + " was withdrawn");
            }
        }

        /** Accepts the record of another run, if it can be confirmed. */
        public void skip() {
            confirm();
            duplicates.increment();
            log.atInfo().log("{} is skipped: {} shows that it has run already", key.text(), database.sql("p2p_run"));
        }

        /**
         * Deletes the record, in case the method has committed it implicitly and then failed. Called after the
         * rollback.
         */
        public void withdraw() {
            table.delete(key, writer);
        }

        /**
         * Marks the record as finished, and checks that a commit would include it.
         *
         * @throws IllegalStateException if the database has ended the transaction
         */
        public void finish() {
            try {
                if (!table.finish(key, writer)) {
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
