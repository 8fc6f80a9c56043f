package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.internal.base.concurrent.DelayScheduler;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Finds the tables in use that lack their keys, as during a restore. It checks at the start and once a minute, and
 * every few seconds while statements fail or a key is missing. Inserts have guards of their own. Any thread may call
 * it, and the periodic checks have a thread of their own. The results are in a concurrent map, and the monitor guards
 * the scheduling against {@link #close}.
 */
public final class TableKeys {

    private static final long TICK_MILLIS = 3_000;
    private static final int TICKS_AT_REST = 20;

    private final Database database;
    private final DelayScheduler thread = new DelayScheduler("barrel-p2p-jdbc-keys");

    /** The watched keys, and whether each was missing at its latest check. */
    private final Map<TableKey, Boolean> missing = new ConcurrentHashMap<>();

    private final AtomicBoolean started = new AtomicBoolean();
    private volatile boolean due;
    private boolean closed;

    TableKeys(Database database) {
        this.database = database;
    }

    /** Checks a key now, and from now on. */
    public void watch(TableKey key) {
        missing.put(key, false);
        check(key);
        if (!started.getAndSet(true)) {
            scheduleTick(1);
        }
    }

    /** Has the keys checked at the next tick, because a failed statement is the first sign of a restore. */
    void onFailure() {
        due = true;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task handles its failures
    private synchronized void scheduleTick(int tick) {
        if (!closed) {
            thread.schedule(() -> onTick(tick), TICK_MILLIS);
        }
    }

    private void onTick(int tick) {
        if (due || tick == 0 || missing.containsValue(true)) {
            due = false;
            missing.keySet().forEach(this::check);
        }
        scheduleTick((tick + 1) % TICKS_AT_REST);
    }

    private void check(TableKey key) {
        try {
            missing.put(key, database.autoCommit(jdbc -> key.isMissing(jdbc, database.dialect())));
        } catch (RuntimeException e) {
            // The parts that use the database report its failures.
            TableKey.log.atDebug().setCause(e).log("The key of {} is checked again later", key.table());
            due = true;
        }
    }

    /** Whether the key was missing at its latest check. */
    boolean isMissing(TableKey key) {
        return missing.getOrDefault(key, false);
    }

    /** One problem for each missing key. Needs no statement. */
    public Stream<Problem> problems() {
        return missing.keySet().stream()
                .filter(this::isMissing)
                .map(key ->
                        ProblemCode.DATABASE_KEY_MISSING.error(key.table(), key.cause(), key.fix(database.dialect())));
    }

    /** Ends the checks. */
    public void close() {
        synchronized (this) {
            closed = true;
        }
        thread.stop();
    }
}
