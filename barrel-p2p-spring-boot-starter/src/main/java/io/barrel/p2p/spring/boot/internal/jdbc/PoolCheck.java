package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.error.InvalidConfigurationException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.CannotGetJdbcConnectionException;

/** Checks at the start that a connection is left for the application while the store keeps one. */
public final class PoolCheck {

    private static final String NEED =
            "barrel.p2p.jdbc.store.enabled keeps one connection, so the application needs a second one, but ";

    private PoolCheck() {}

    /** Borrows two connections at once, and throws with the cause if the second one does not come. */
    public static void requireSecondConnection(Database database) {
        database.autoCommit(first -> {
            try {
                return database.autoCommit(second -> true);
            } catch (CannotGetJdbcConnectionException e) {
                throw explain(e, RunAdmission.poolSize(database.dataSource()));
            }
        });
    }

    private static RuntimeException explain(CannotGetJdbcConnectionException failure, int poolSize) {
        SQLException cause = (SQLException) failure.getCause();
        SQLException ofDriver = failureOfDriver(cause);
        if (ofDriver != null) {
            return new CannotGetJdbcConnectionException(
                    NEED + "it could not be opened: " + ofDriver.getMessage() + ". If the server, the database or the"
                            + " user is at its limit of connections, raise that limit or close other connections",
                    cause);
        } else if (poolSize > 1) {
            return new CannotGetJdbcConnectionException(
                    NEED + "the pool of " + poolSize + " gave none: " + cause + ". Check whether the"
                            + " application holds the other connections, or the server or a proxy delays new ones",
                    cause);
        }
        return new InvalidConfigurationException(
                "jdbc.store.enabled",
                true,
                "holds one connection of the pool, and the pool has no second one: increase the pool size",
                failure);
    }

    /** The innermost cause with an SQL state. Pools pass on the driver's failure, and give their own no state. */
    private static @Nullable SQLException failureOfDriver(@Nullable Throwable failure) {
        SQLException found = null;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql && sql.getSQLState() != null) {
                found = sql;
            }
        }
        return found;
    }
}
