package io.barrel.p2p.spring.boot.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * A connection that takes no part in the application's transactions. Each statement commits by itself, so a process
 * that pauses or is cut off holds no lock, and each has a network timeout.
 *
 * <p>The connection is taken from the pool at the first call, and kept until it fails or this object is closed. So its
 * owner can work while transactions of the application hold all other connections. Used by one thread at a time.
 */
public final class AutoCommitConnection implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.jdbc.AutoCommitConnection");

    /** How long a statement may wait for a response. */
    static final int NETWORK_TIMEOUT_MILLIS = 15_000;

    private final DataSource dataSource;
    private final int timeoutMillis;
    private @Nullable Borrowed borrowed;

    /** Statements. The template must not be kept. */
    @FunctionalInterface
    public interface Work<T extends @Nullable Object> {
        T run(JdbcTemplate jdbc);
    }

    /** A connection, and the settings with which it goes back: not every pool resets them. */
    private record Borrowed(Connection connection, JdbcTemplate jdbc, boolean autoCommit, int networkTimeout) {}

    /** Creates it with the default network timeout. */
    public AutoCommitConnection(DataSource dataSource) {
        this(dataSource, NETWORK_TIMEOUT_MILLIS);
    }

    /** Creates it with a network timeout in milliseconds. */
    public AutoCommitConnection(DataSource dataSource, int timeoutMillis) {
        // The proxy would hand out the connection of the caller's transaction, and auto-commit would commit that.
        this.dataSource = dataSource instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource())
                : dataSource;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Runs statements. After a failure, the next call takes another connection.
     *
     * @throws org.springframework.dao.DataAccessException if there is no connection, or a statement fails
     */
    public <T extends @Nullable Object> T call(Work<T> work) {
        if (borrowed == null) {
            borrowed = borrow();
        }
        try {
            return work.run(borrowed.jdbc());
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private Borrowed borrow() {
        Connection connection = null;
        try {
            connection = dataSource.getConnection();
            int networkTimeout = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, timeoutMillis);
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(true);
            return new Borrowed(
                    connection,
                    new JdbcTemplate(new SingleConnectionDataSource(connection, true)),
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
        try (Connection connection = last.connection()) {
            connection.setAutoCommit(last.autoCommit());
            connection.setNetworkTimeout(Runnable::run, last.networkTimeout());
        } catch (SQLException e) {
            log.atDebug().setCause(e).log("A connection that has failed was closed");
        }
    }
}
