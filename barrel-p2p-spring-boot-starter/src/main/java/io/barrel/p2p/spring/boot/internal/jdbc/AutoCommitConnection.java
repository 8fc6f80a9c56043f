package io.barrel.p2p.spring.boot.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * A connection that takes no part in the application's transactions. Each statement commits by itself, so a process
 * that pauses or is cut off holds no lock, and each has a query timeout and a network timeout.
 *
 * <p>Borrows a connection at the first call, and keeps it until it breaks or this is closed. One thread at a time may
 * use it, and the connection is volatile so that any thread may call {@link #isOpen}.
 */
public final class AutoCommitConnection implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.jdbc.AutoCommitConnection");

    /** How long a statement may wait for a response: longer than a run waits for the lock of its duplicate. */
    static final int NETWORK_TIMEOUT_MILLIS = 15_000;

    /** The query timeout, which also ends the statement on the server, comes at least this much earlier. */
    static final int CANCEL_MILLIS = 500;

    private final Database database;
    private final int timeoutMillis;
    private volatile @Nullable Borrowed borrowed;

    /** Statements to run on the connection. They must not keep the template. */
    @FunctionalInterface
    public interface Work<T extends @Nullable Object> {
        T run(JdbcTemplate jdbc);
    }

    /**
     * Queries whose result no default of the session spoils, on tables that no transaction of the application writes.
     * They are sent without the statements that override those defaults.
     */
    record PlainRead<T>(Work<T> queries) implements Work<T> {
        @Override
        public T run(JdbcTemplate jdbc) {
            return queries.run(jdbc);
        }
    }

    /** A connection, and the settings with which it goes back: not every pool resets them. */
    private record Borrowed(Connection connection, SessionTemplate jdbc, boolean autoCommit, int networkTimeout) {}

    /** Creates a wrapper with a network timeout in milliseconds. */
    AutoCommitConnection(Database database, int timeoutMillis) {
        this.database = database;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Runs statements. If the connection breaks or is read-only, the next call takes another one.
     *
     * @throws DataAccessException if there is no connection, a statement fails, or its outcome is unknown
     */
    public <T extends @Nullable Object> T call(Work<T> work) {
        open();
        Borrowed current = Objects.requireNonNull(borrowed);
        try {
            return current.jdbc().run(work);
        } catch (SQLException e) {
            close();
            throw new CannotGetJdbcConnectionException("Failed to set up a JDBC connection", e);
        } catch (DataAccessException e) {
            database.keys().onFailure();
            // A pool would hand out its connections to a demoted primary for the rest of their lifetime.
            if (Dialect.isReadOnly(e) && database.mayEvict()) {
                abort(current.connection());
            }
            if (!isValid(current.connection())) {
                close();
            }
            throw e;
        }
    }

    /** Borrows a connection from the pool, unless one is borrowed already. */
    void open() {
        if (!isOpen()) {
            borrowed = borrow();
        }
    }

    /** Whether a connection is borrowed. Any thread. */
    boolean isOpen() {
        return borrowed != null;
    }

    private Borrowed borrow() {
        Dialect dialect = database.dialect();
        int querySeconds = Math.max(1, (timeoutMillis - CANCEL_MILLIS) / 1_000);
        Connection connection = null;
        try {
            connection = database.targetDataSource().getConnection();
            int networkTimeout = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, timeoutMillis);
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(true);
            return new Borrowed(
                    connection,
                    new SessionTemplate(connection, dialect, database.sessionDefaults, querySeconds),
                    autoCommit,
                    networkTimeout);
        } catch (SQLException e) {
            JdbcUtils.closeConnection(connection);
            throw new CannotGetJdbcConnectionException("Failed to obtain a JDBC connection", e);
        }
    }

    /** Returns the connection to the pool. A later call takes another one. */
    @Override
    public void close() {
        Borrowed last = borrowed;
        borrowed = null;
        if (last == null) {
            return;
        }
        Connection connection = last.connection();
        try {
            last.jdbc().restore();
            connection.setAutoCommit(last.autoCommit());
            connection.setNetworkTimeout(Runnable::run, last.networkTimeout());
        } catch (SQLException | DataAccessException e) {
            log.atDebug().setCause(e).log("A connection whose settings cannot be restored is closed");
            abort(connection);
        } finally {
            JdbcUtils.closeConnection(connection);
        }
    }

    private static boolean isValid(Connection connection) {
        try {
            return connection.isValid(1);
        } catch (SQLException e) {
            return false;
        }
    }

    private static void abort(Connection connection) {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            log.atDebug().setCause(e).log("A connection could not be aborted");
        }
    }
}
