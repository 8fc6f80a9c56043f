package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.internal.base.concurrent.DelayScheduler;
import io.barrel.p2p.internal.state.task.RunLimit;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Tells the node how many runs with {@code exactlyOnce} it may begin: as configured, or as many as the pool can spare,
 * and none from a failure of the database until it takes a write again. Any thread may call it, and it probes on a
 * thread of its own. Its monitor guards the limit and the waiting threads, and is not held during a statement.
 */
public final class RunAdmission implements AutoCloseable {

    static final String HIKARI = "com.zaxxer.hikari.HikariDataSource";

    /** The known pools, and the getters of their sizes. */
    public static final Map<String, String> POOLS = Map.of(
            HIKARI,
            "getMaximumPoolSize",
            "org.apache.commons.dbcp2.BasicDataSource",
            "getMaxTotal",
            "org.apache.tomcat.jdbc.pool.DataSource",
            "getMaxActive",
            "oracle.ucp.jdbc.PoolDataSource",
            "getMaxPoolSize");

    /** The data sources of Spring and of the drivers that open a new connection for each caller. */
    public static final Set<String> UNPOOLED = Set.of(
            "org.springframework.jdbc.datasource.AbstractDriverBasedDataSource",
            "org.postgresql.ds.PGSimpleDataSource",
            "com.mysql.cj.jdbc.MysqlDataSource",
            "org.mariadb.jdbc.MariaDbDataSource",
            "org.h2.jdbcx.JdbcDataSource");

    private static final Logger log = LoggerFactory.getLogger(RunRecords.LOGGER);

    /** The connections that runs leave free: two for the store and the leases, and two for the application. */
    private static final int RESERVED = 4;

    /** So that one long run does not hold up all others. The manual promises two runs with a pool of five. */
    private static final int CAREFUL_RUNS = 2;

    /** How long a stop waits for a run to get its connection. */
    private static final long STOP_MILLIS = 1_000;

    private static final long PROBE_MILLIS = 2_000;

    private final RunRecords records;
    private final Consumer<RunLimit> node;
    private final DelayScheduler thread = new DelayScheduler("barrel-p2p-jdbc-probe");
    private final Set<String> jobs = new HashSet<>();
    private final Set<String> topics = new HashSet<>();
    private final Set<Thread> waiting = new HashSet<>();
    private final SingletonSupplier<Integer> maxRuns;
    private boolean added;
    private boolean closed;
    private volatile @Nullable String failure;

    /** Admits up to {@code configured} runs at once; if that is null, the size of the pool decides. */
    public RunAdmission(RunRecords records, @Nullable Integer configured, Consumer<RunLimit> node) {
        this.records = records;
        this.maxRuns = new SingletonSupplier<>(configured, this::defaultMaxRuns);
        this.node = node;
    }

    /** Limits the runs of a job, from the next {@link #publishAdded} on. */
    public synchronized void limitJob(String job) {
        added |= jobs.add(job);
    }

    /** Limits the runs of a topic, from the next {@link #publishAdded} on. */
    public synchronized void limitTopic(String topic) {
        added |= topics.add(topic);
    }

    /** Tells the node of all jobs and topics at once, unless it knows them. Must be called before they may run. */
    public synchronized void publishAdded() {
        if (added) {
            publish();
        }
    }

    /** The default limit on runs: at most half of the pool, because a run may take a second connection. */
    private int defaultMaxRuns() {
        int size = poolSize(records.dataSource());
        // A pool comes first, because it may take its connections from such a source.
        if (size == 0 && UNPOOLED.stream().anyMatch(type -> isOrWraps(records.dataSource(), type))) {
            return Integer.MAX_VALUE;
        } else if (size == 0) {
            log.info(
                    "The pool size is unknown, so barrel.p2p.jdbc.exactly-once.max-concurrent-runs is {}",
                    CAREFUL_RUNS);
            return CAREFUL_RUNS;
        }
        return size <= RESERVED ? 1 : Math.max(CAREFUL_RUNS, Math.min(size / 2, size - RESERVED));
    }

    /** Whether a run may borrow a second connection for a moment, as far as the size of the pool tells. */
    public boolean hasSpareConnection() {
        int size = poolSize(records.dataSource());
        return size == 0 || size - RESERVED >= maxRuns.obtain();
    }

    /** The size of the pool behind a data source; 0 if it is unknown. */
    static int poolSize(DataSource dataSource) {
        for (Map.Entry<String, String> known : POOLS.entrySet()) {
            Object pool = pool(dataSource, known.getKey());
            try {
                if (pool != null
                        && ClassUtils.forName(known.getKey(), null)
                                        .getMethod(known.getValue())
                                        .invoke(pool)
                                instanceof Integer size
                        && size > 0) {
                    return size;
                }
            } catch (ReflectiveOperationException | RuntimeException e) {
                log.atTrace().setCause(e).log("The size of the {} is unknown", known.getKey());
            }
        }
        return 0;
    }

    /** The pool of that type behind a data source; null if there is none. */
    static @Nullable Object pool(DataSource dataSource, String typeName) {
        try {
            Class<?> type = ClassUtils.forName(typeName, null);
            return type.isInstance(dataSource) ? dataSource : dataSource.unwrap(type);
        } catch (ClassNotFoundException | SQLException | RuntimeException e) {
            log.atTrace().setCause(e).log("The pool is no {}", typeName);
            return null;
        }
    }

    /** Looks behind Spring's proxies itself, because MySQL's data source does not implement {@code isWrapperFor}. */
    private static boolean isOrWraps(DataSource dataSource, String typeName) {
        DataSource target = dataSource instanceof DelegatingDataSource proxy ? proxy.getTargetDataSource() : null;
        if (target != null) {
            return isOrWraps(target, typeName);
        }
        try {
            Class<?> type = ClassUtils.forName(typeName, null);
            return type.isInstance(dataSource) || dataSource.isWrapperFor(type);
        } catch (ClassNotFoundException | SQLException | RuntimeException e) {
            log.atTrace().setCause(e).log("The DataSource is no {}", typeName);
            return false;
        }
    }

    private void publish() {
        node.accept(new RunLimit(jobs, topics, failure == null && !closed ? maxRuns.obtain() : 0));
        added = false;
    }

    /** Why no run may begin; null if runs may begin. */
    public @Nullable String failure() {
        return failure;
    }

    /** Sets whether the calling thread is in a run, and outside its method, where it may wait for the pool. */
    public synchronized void setWaiting(boolean isWaiting) {
        if (isWaiting) {
            waiting.add(Thread.currentThread());
        } else {
            waiting.remove(Thread.currentThread());
        }
    }

    /** The application stops: admits no more runs, and does not let the pool delay the stop. */
    @SuppressWarnings("FutureReturnValueIgnored") // interrupting does not fail
    public synchronized void onStopping() {
        closed = true;
        publish();
        thread.schedule(this::interruptWaiting, STOP_MILLIS);
    }

    private synchronized void interruptWaiting() {
        waiting.forEach(Thread::interrupt);
    }

    /**
     * Whether a failure is an outage that may pass. A failure that does not come from the driver, or is one of syntax
     * or access, counts only if a probe write fails too.
     */
    public boolean isOutage(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException e
                    && !String.valueOf(e.getSQLState()).startsWith("42")) {
                return true;
            }
        }
        return !canWrite();
    }

    /** Admits no runs until a probe succeeds, because a run got no connection or could not write its record. */
    public synchronized void onFailure(@Nullable String method, Throwable cause) {
        if (failure == null && !closed) {
            Throwable root = NestedExceptionUtils.getMostSpecificCause(cause);
            failure = "This node leaves methods with exactlyOnce to other nodes until it can write to the database: "
                    + (root instanceof InterruptedException ? "the pool gave no connection in time" : root);
            log.atWarn().setCause(cause).log("{} could not start. {}", method, failure);
            publish();
            probeLater();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task handles its failures
    private synchronized void probeLater() {
        if (!closed) {
            thread.schedule(this::probe, PROBE_MILLIS);
        }
    }

    private void probe() {
        if (canWrite()) {
            synchronized (this) {
                failure = null;
                publish();
            }
        } else {
            probeLater();
        }
    }

    private boolean canWrite() {
        try {
            records.probe();
            return true;
        } catch (RuntimeException e) {
            log.atDebug().setCause(e).log("The database takes no write");
            return false;
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        thread.stop();
    }
}
