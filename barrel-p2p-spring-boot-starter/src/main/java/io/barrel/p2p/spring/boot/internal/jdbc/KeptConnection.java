package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.internal.base.concurrent.DelayScheduler;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.CannotGetJdbcConnectionException;

/**
 * Keeps a connection, so that its owner can work while the application holds all others, and exchanges it regularly, so
 * that the pool can retire it. The old one goes back only when the next is here: an exhausted pool would give it to a
 * transaction that may wait for the owner. Any thread.
 */
final class KeptConnection {

    /** With a statement that runs into its timeout, and its retry, a connection is still held for less than a minute. */
    static final long PERIOD_MILLIS = 25_000;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.jdbc.AutoCommitConnection");

    private final Database database;
    private final int timeoutMillis;
    private final long periodMillis;
    private final BooleanSupplier needed;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final DelayScheduler timer = new DelayScheduler("barrel-p2p-jdbc-connection");
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile AutoCommitConnection current;

    /** Creates it without a connection. From its first call on, it keeps one while that is {@code needed}. */
    KeptConnection(Database database, int timeoutMillis, long periodMillis, BooleanSupplier needed) {
        this.database = database;
        this.timeoutMillis = timeoutMillis;
        this.periodMillis = periodMillis;
        this.needed = needed;
        this.current = new AutoCommitConnection(database, timeoutMillis);
    }

    /** As {@link AutoCommitConnection#call}. If the connection stays busy for that long, it takes another from the pool. */
    <T extends @Nullable Object> T call(long waitMillis, AutoCommitConnection.Work<T> work) {
        if (!tryLock(waitMillis)) {
            return database.autoCommit(timeoutMillis, work);
        }
        try {
            return current.call(work);
        } finally {
            unlock();
        }
    }

    private boolean tryLock(long waitMillis) {
        try {
            return lock.tryLock(waitMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CannotGetJdbcConnectionException("Interrupted while waiting for a JDBC connection");
        }
    }

    private void unlock() {
        try {
            if (needed.getAsBoolean()) {
                schedule(periodMillis);
            } else {
                current.close();
            }
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task handles its failures
    private void schedule(long millis) {
        if (scheduled.compareAndSet(false, true)) {
            timer.schedule(this::exchange, millis);
        }
    }

    private void exchange() {
        AutoCommitConnection spare = new AutoCommitConnection(database, timeoutMillis);
        long delayMillis = periodMillis / 10;
        try {
            if (needed.getAsBoolean()) {
                spare.open();
            }
            // A caller that has no connection may be waiting for this one.
            if (tryLock(current.isOpen() ? timeoutMillis : 0)) {
                if (spare.isOpen()) {
                    AutoCommitConnection old = current;
                    current = spare;
                    spare = old;
                    delayMillis = periodMillis;
                }
                unlock();
            }
        } catch (RuntimeException e) {
            log.atDebug().setCause(e).log("A connection is kept for longer: the pool has no other");
        } finally {
            spare.close();
            scheduled.set(false);
            if (current.isOpen() || needed.getAsBoolean()) {
                schedule(delayMillis);
            }
        }
    }

    /** Returns the connection, now or when its statement has ended. Called when it is no longer needed. */
    void close() {
        if (lock.tryLock()) {
            unlock();
        }
        timer.stop();
        scheduled.set(false);
    }
}
