package io.barrel.p2p.spring.boot.internal.jdbc;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.jdbc.CannotGetJdbcConnectionException;

/**
 * Chooses the connection for the lease of a lock. Locks run side by side on the idle connections of the pool. Their
 * callers may hold all of those, so they otherwise take turns with the store on its connection. Any thread.
 */
final class LockConnections {

    private static final long POLL_MILLIS = 5;

    private final Database database;
    private final int timeoutMillis;
    private final Semaphore turn = new Semaphore(1);

    LockConnections(Database database, int timeoutMillis) {
        this.database = database;
        this.timeoutMillis = timeoutMillis;
    }

    /** As {@link KeptConnection#call}. */
    <T extends @Nullable Object> T call(KeptConnection ofStore, long waitMillis, AutoCommitConnection.Work<T> work) {
        for (long waited = 0; waited < waitMillis && !hasIdleConnection(); waited += POLL_MILLIS) {
            if (awaitTurn()) {
                try {
                    return ofStore.call(waitMillis - waited, work);
                } finally {
                    turn.release();
                }
            }
        }
        return database.autoCommit(timeoutMillis, work);
    }

    /** Pools other than HikariCP count as exhausted. */
    private boolean hasIdleConnection() {
        Object pool = RunAdmission.pool(database.targetDataSource(), RunAdmission.HIKARI);
        Object usage = pool == null ? null : property(pool, "hikariPoolMXBean");
        return usage != null && property(usage, "idleConnections") instanceof Integer idle && idle > 0;
    }

    private static @Nullable Object property(Object bean, String name) {
        return PropertyAccessorFactory.forBeanPropertyAccess(bean).getPropertyValue(name);
    }

    private boolean awaitTurn() {
        try {
            return turn.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CannotGetJdbcConnectionException("Interrupted while waiting for a JDBC connection");
        }
    }
}
