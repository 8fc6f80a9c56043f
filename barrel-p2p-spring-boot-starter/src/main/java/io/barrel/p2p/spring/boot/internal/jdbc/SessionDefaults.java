package io.barrel.p2p.spring.boot.internal.jdbc;

import java.sql.Connection;
import java.util.concurrent.TimeUnit;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Knows which defaults of the pool's sessions to override. Usually there are none, and asking once a minute takes fewer
 * statements than setting and restoring them per use. Sessions may differ, so a default that was once found unfit is
 * overridden from then on. Any thread may call it; its fields are volatile, and two threads may both make a check that
 * is due.
 */
final class SessionDefaults {

    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final String POSTGRESQL_UNFIT =
            "select current_setting('synchronous_commit') = 'off' or current_setting('client_min_messages') = 'error'";

    private static final String MYSQL_UNFIT =
            "select @@sql_safe_updates or not @@sql_big_selects or @@sql_select_limit < 2147483647";

    private volatile long checkedAt = System.nanoTime() - PERIOD_NANOS;
    private volatile long timedOutAt = checkedAt;
    private volatile boolean unfitIsolation;
    private volatile boolean unfitSettings;

    /** Reads the defaults of a session that has not been changed, if that is due. */
    void check(Dialect dialect, JdbcTemplate jdbc) {
        if (System.nanoTime() - checkedAt < PERIOD_NANOS) {
            return;
        }
        int isolation = jdbc.execute(Connection::getTransactionIsolation);
        // With auto-commit, InnoDB's higher levels neither lock for reads nor fail to serialize.
        if (dialect == Dialect.MYSQL
                ? isolation == Connection.TRANSACTION_READ_UNCOMMITTED
                : isolation != Connection.TRANSACTION_READ_COMMITTED) {
            unfitIsolation = true;
        }
        // H2 always needs a lock timeout: it would keep a query timeout for the connection's next user.
        if (dialect == Dialect.H2
                || Boolean.TRUE.equals(jdbc.queryForObject(
                        dialect == Dialect.MYSQL ? MYSQL_UNFIT : POSTGRESQL_UNFIT, Boolean.class))) {
            unfitSettings = true;
        }
        checkedAt = System.nanoTime();
    }

    /**
     * Notes that a statement has timed out. The driver's request to cancel it may not have reached the server, so for
     * the next minute the server itself is told to limit lock waits.
     */
    void onTimeout() {
        timedOutAt = System.nanoTime();
    }

    boolean needsIsolation() {
        return unfitIsolation;
    }

    boolean needsSettings() {
        return unfitSettings || hasTimedOutLately();
    }

    boolean needsLockTimeout(Dialect dialect) {
        return dialect == Dialect.H2 || hasTimedOutLately();
    }

    private boolean hasTimedOutLately() {
        return System.nanoTime() - timedOutAt < PERIOD_NANOS;
    }
}
