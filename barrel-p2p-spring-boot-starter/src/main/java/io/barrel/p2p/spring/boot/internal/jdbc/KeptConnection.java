package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.internal.base.concurrent.DelayScheduler;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;

/**
 * Keeps a connection, so that its owner can work while the application holds all others, and exchanges it regularly, so
 * that the pool can retire it. The old one goes back only when the next is here: an exhausted pool would give it to a
 * transaction that may wait for the owner. Any thread may call it, and a timer thread makes the exchanges. The lock
 * guards the use and the replacement of the connection; the monitor guards the scheduled tasks, and is never held while
 * waiting for the lock.
 */
final class KeptConnection {

    /**
     * How often the connection is exchanged. Even with a statement that times out, and its retry, a connection is then
     * held for less than a minute.
     */
    static final long PERIOD_MILLIS = 25_000;

    /** How long a call waits for the exchange that it has begun. */
    private static final long EXCHANGE_MILLIS = 200;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.jdbc.AutoCommitConnection");

    private final Database database;
    private final int timeoutMillis;
    private final long periodMillis;
    private final BooleanSupplier needed;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final DelayScheduler timer = new DelayScheduler("barrel-p2p-jdbc-connection");
    private volatile AutoCommitConnection current;
    private volatile long takenAt;
    private @Nullable Future<?> nextCheck;
    private volatile @Nullable Future<?> exchange;

    /** Creates a holder without a connection. From its first call on, it keeps one while that is {@code needed}. */
    KeptConnection(Database database, int timeoutMillis, long periodMillis, BooleanSupplier needed) {
        this.database = database;
        this.timeoutMillis = timeoutMillis;
        this.periodMillis = periodMillis;
        this.needed = needed;
        this.current = new AutoCommitConnection(database, timeoutMillis);
    }

    /**
     * As {@link AutoCommitConnection#call}. If the kept connection stays busy for {@code waitMillis}, the work runs on
     * another from the pool. If access is denied, the work is repeated once on the next connection, because the pool
     * may have a new login by now.
     */
    <T extends @Nullable Object> T call(long waitMillis, AutoCommitConnection.Work<T> work) {
        // The connection is best exchanged just before a call: if the pool has moved to another server, a lease is then
        // checked there at once.
        await(current.isOpen() ? exchangeIfOlder(periodMillis * 7 / 10) : null, EXCHANGE_MILLIS);
        AutoCommitConnection used = current;
        try {
            return callOnce(waitMillis, work);
        } catch (DataAccessException e) {
            if (!Dialect.isDenied(e) || !awaitNext(used)) {
                throw e;
            }
            log.atDebug().setCause(e).log("A statement is repeated on another connection");
            return callOnce(waitMillis, work);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // an earlier exchange that is in progress serves as well
    private boolean awaitNext(AutoCommitConnection used) {
        exchangeIfOlder(0);
        await(exchange, timeoutMillis / 4);
        return !current.equals(used);
    }

    private <T extends @Nullable Object> T callOnce(long waitMillis, AutoCommitConnection.Work<T> work) {
        if (!tryLock(waitMillis)) {
            return database.autoCommit(timeoutMillis, work);
        }
        try {
            takenAt = current.isOpen() ? takenAt : System.nanoTime();
            return current.call(work);
        } finally {
            unlock();
        }
    }

    private static void await(@Nullable Future<?> begun, long millis) {
        try {
            if (begun != null) {
                begun.get(millis, TimeUnit.MILLISECONDS);
            }
        } catch (ExecutionException | TimeoutException | CancellationException e) {
            log.atDebug().setCause(e).log("A statement does not wait for the next connection");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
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
                checkLater();
            } else {
                current.close();
            }
        } finally {
            lock.unlock();
        }
    }

    private synchronized void checkLater() {
        if (nextCheck == null) {
            nextCheck = timer.schedule(this::check, periodMillis / 10);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task handles its failures
    private void check() {
        synchronized (this) {
            nextCheck = null;
        }
        if (needed.getAsBoolean()) {
            exchangeIfOlder(current.isOpen() ? periodMillis : 0);
            checkLater();
        } else if (tryLock(timeoutMillis)) {
            unlock();
        }
    }

    /**
     * Begins to exchange the connection if it is at least that old. Returns the exchange if this call has begun one.
     */
    private synchronized @Nullable Future<?> exchangeIfOlder(long millis) {
        if (System.nanoTime() - takenAt < TimeUnit.MILLISECONDS.toNanos(millis)
                || (exchange != null && !exchange.isDone())) {
            return null;
        }
        exchange = timer.schedule(this::exchange, 0);
        return exchange;
    }

    private void exchange() {
        AutoCommitConnection spare = new AutoCommitConnection(database, timeoutMillis);
        try {
            spare.open();
            long openedAt = System.nanoTime();
            // Do not wait for the lock without a connection: its holder may be waiting for the pool, and so for this
            // spare connection.
            if (tryLock(current.isOpen() ? timeoutMillis : 0)) {
                AutoCommitConnection old = current;
                current = spare;
                spare = old;
                takenAt = openedAt;
                unlock();
            }
        } catch (RuntimeException e) {
            log.atDebug().setCause(e).log("A connection is kept for longer: the pool has no other");
        } finally {
            spare.close();
        }
    }

    /** Returns the connection to the pool, now or when its statement has ended. Called when it is no longer needed. */
    void close() {
        synchronized (this) {
            nextCheck = null;
            if (exchange != null) {
                exchange.cancel(true);
            }
        }
        timer.stop();
        if (lock.tryLock()) {
            unlock();
        }
    }
}
