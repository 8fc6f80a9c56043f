package io.barrel.p2p.spring.boot.internal.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCallback;
import org.springframework.jdbc.core.PreparedStatementSetter;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Runs statements on one connection in auto-commit mode. It overrides unfit {@link SessionDefaults}, and fails an
 * update whose commit is not confirmed. Both hold for queries and updates with arguments. One thread at a time.
 *
 * <p>On PostgreSQL, settings are sent with each statement and end with its implicit transaction: behind PgBouncer,
 * those of the session would reach other clients.
 */
final class SessionTemplate extends JdbcTemplate {

    private static final String POSTGRESQL_SETTINGS = """
            select set_config('lock_timeout', '%ss', true), set_config('client_min_messages', 'warning', true),
                set_config('synchronous_commit', replace(current_setting('synchronous_commit'), 'off', 'on'), true);""";

    private static final String MYSQL_SETTINGS = """
            set innodb_lock_wait_timeout = %1$s, lock_wait_timeout = %1$s,
                sql_safe_updates = 0, sql_big_selects = 1, sql_select_limit = 18446744073709551615""";

    private static final String MYSQL_UNDO = """
            select concat('set innodb_lock_wait_timeout = ', @@innodb_lock_wait_timeout, ', lock_wait_timeout = ', @@lock_wait_timeout,
                ', sql_safe_updates = ', @@sql_safe_updates, ', sql_big_selects = ', @@sql_big_selects,
                ', sql_select_limit = ', @@sql_select_limit)""";

    private final Connection connection;
    private final Dialect dialect;
    private final SessionDefaults defaults;
    private final int timeoutSeconds;
    private final List<String> preamble = new ArrayList<>();
    private @Nullable Integer originalIsolation;
    private @Nullable String undo;

    SessionTemplate(Connection connection, Dialect dialect, SessionDefaults defaults, int timeoutSeconds) {
        super(new SingleConnectionDataSource(connection, true));
        this.connection = connection;
        this.dialect = dialect;
        this.defaults = defaults;
        this.timeoutSeconds = timeoutSeconds;
    }

    <T extends @Nullable Object> T run(AutoCommitConnection.Work<T> work) throws SQLException {
        preamble.clear();
        if (!(work instanceof AutoCommitConnection.PlainRead) || defaults.needsLockTimeout(dialect)) {
            prepare();
        }
        long begun = System.nanoTime();
        setQueryTimeout(dialect == Dialect.H2 ? -1 : timeoutSeconds);
        try {
            return work.run(this);
        } finally {
            setQueryTimeout(-1);
            if (hasTimedOut(begun)) {
                defaults.onTimeout();
            }
        }
    }

    private void prepare() throws SQLException {
        if (originalIsolation == null && undo == null) {
            defaults.check(dialect, this);
        }
        if (dialect == Dialect.POSTGRESQL) {
            if (defaults.needsIsolation()) {
                preamble.add("set transaction_isolation = 'read committed';");
            }
            if (defaults.needsSettings()) {
                preamble.add(POSTGRESQL_SETTINGS.formatted(timeoutSeconds));
            }
            return;
        }
        boolean h2 = dialect == Dialect.H2;
        if (originalIsolation == null && defaults.needsIsolation()) {
            originalIsolation = connection.getTransactionIsolation();
            // With binlog_format=STATEMENT, InnoDB refuses writes at a lower level.
            connection.setTransactionIsolation(
                    h2 ? Connection.TRANSACTION_READ_COMMITTED : Connection.TRANSACTION_REPEATABLE_READ);
        }
        if (undo == null && defaults.needsSettings()) {
            undo = queryForObject(h2 ? "select 'set lock_timeout ' || lock_timeout()" : MYSQL_UNDO, String.class);
            execute(h2 ? "set lock_timeout " + timeoutSeconds * 1_000 : MYSQL_SETTINGS.formatted(timeoutSeconds));
        }
    }

    /** Gives the session its own settings back. */
    void restore() throws SQLException {
        if (undo != null) {
            execute(undo);
        }
        if (originalIsolation != null) {
            connection.setTransactionIsolation(originalIsolation);
        }
    }

    @Override
    public <T extends @Nullable Object> T query(
            String sql, @Nullable PreparedStatementSetter arguments, ResultSetExtractor<T> extractor) {
        return send(sql, arguments, statement -> extractor.extractData(statement.getResultSet()));
    }

    @Override
    public int update(String sql, @Nullable PreparedStatementSetter arguments) {
        long begun = System.nanoTime();
        return send(sql, arguments, statement -> {
            // A server whose wait for a standby is cancelled reports success: PostgreSQL with a warning, MariaDB
            // without.
            if (hasTimedOut(begun)
                    || (dialect == Dialect.POSTGRESQL && Dialect.isCancelledCommit(statement.getWarnings()))) {
                throw new QueryTimeoutException("The commit was cancelled or timed out, and may be lost in a failover."
                        + " Check the database's synchronous standby");
            }
            return statement.getUpdateCount();
        });
    }

    private <T extends @Nullable Object> T send(
            String sql, @Nullable PreparedStatementSetter arguments, PreparedStatementCallback<T> result) {
        return execute(preamble.isEmpty() ? sql : String.join("", preamble) + sql, (PreparedStatement statement) -> {
            if (arguments != null) {
                arguments.setValues(statement);
            }
            statement.execute();
            for (int skipped = 0; skipped < preamble.size(); skipped++) {
                statement.getMoreResults();
            }
            return result.doInPreparedStatement(statement);
        });
    }

    private boolean hasTimedOut(long begun) {
        return System.nanoTime() - begun >= TimeUnit.SECONDS.toNanos(timeoutSeconds);
    }
}
