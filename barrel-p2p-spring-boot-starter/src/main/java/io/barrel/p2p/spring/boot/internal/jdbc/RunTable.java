package io.barrel.p2p.spring.boot.internal.jdbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.function.SingletonSupplier;

/** The statements of the table {@code p2p_run}. Times are those of the database's clock. Any thread. */
final class RunTable {

    /** The most rows that one statement deletes. */
    static final int BATCH = 500;

    /**
     * The occurrence of a row until its method has returned. Except in PostgreSQL, statements such as {@code truncate}
     * commit the row before that.
     */
    private static final String UNFINISHED = "unfinished";

    private static final String TABLE = "p2p_run";

    private static final Logger log = LoggerFactory.getLogger(RunRecords.LOGGER);

    private final Database database;
    private final Duration retention;
    private final Duration lockWait;

    /** Whether rows can begin as {@link #UNFINISHED}. Not used in PostgreSQL. */
    private final SingletonSupplier<Boolean> mayUpdate = SingletonSupplier.of(this::canUpdate);

    /**
     * Creates an accessor without a connection.
     *
     * @param retention when the rows that this node writes expire
     * @param lockWait how long an insert waits for an open transaction with the same key, in whole seconds
     */
    RunTable(Database database, Duration retention, Duration lockWait) {
        this.database = database;
        this.retention = retention;
        this.lockWait = lockWait;
    }

    /** The {@code UPDATE} privilege is optional. */
    private boolean canUpdate() {
        try {
            database.autoCommit(jdbc -> jdbc.update(database.sql("update p2p_run set writer = 0 where 1 = 0")));
            return true;
        } catch (DataAccessException e) {
            if (!Dialect.isDenied(e)) {
                throw e;
            }
            // Throws if more than that privilege is missing.
            confirm(RunKey.ofProbe());
            log.atInfo().log(database.sql("Without UPDATE on p2p_run, a run counts as done from its first commit"));
            return false;
        }
    }

    /**
     * Throws if the table lacks its key; in PostgreSQL, the insert does. Called outside the transaction, whose snapshot
     * a query could fix too early. The first call also finds out whether the table may be updated.
     */
    void requireKey() {
        if (database.dialect() != Dialect.POSTGRESQL) {
            database.autoCommit(jdbc -> {
                database.key(TABLE).require(jdbc, database.dialect());
                return true;
            });
            mayUpdate.obtain();
        }
    }

    /**
     * Inserts a row in the transaction of the calling thread.
     *
     * @param writer tells this row from one that another transaction writes
     * @return false if a finished row with the key is committed; then the transaction must be rolled back
     */
    boolean insert(RunKey key, long writer) {
        JdbcTemplate jdbc = database.transactional();
        // In H2 a query timeout stays with the connection, and locks have a timeout of their own.
        if (database.dialect() != Dialect.H2) {
            jdbc.setQueryTimeout((int) lockWait.toSeconds());
        }

        if (database.dialect() == Dialect.POSTGRESQL || !mayUpdate.obtain()) {
            return insert(jdbc, key, key.text(), writer);
        }
        if (insert(jdbc, key, UNFINISHED, writer)) {
            return true;
        }
        String takeOver = database.sql(
                "update p2p_run set writer = ?, expires_at = %s + ? where cluster_name = ? and run_key = ? and occurrence = ?"
                        .formatted(database.dialect().now()));
        return jdbc.update(takeOver, writer, retention.toMillis(), database.cluster(), key.digest(), UNFINISHED) > 0;
    }

    private boolean insert(JdbcTemplate jdbc, RunKey key, String text, long writer) {
        String sql =
                database.sql("insert into p2p_run (cluster_name, run_key, occurrence, scope_name, writer, expires_at)"
                        + " values (?, ?, ?, ?, ?, " + database.dialect().now() + " + ?)");
        try {
            jdbc.update(
                    database.guarded(TABLE, sql),
                    database.cluster(),
                    key.digest(),
                    text,
                    key.scope(),
                    writer,
                    retention.toMillis());
            return true;
        } catch (DuplicateKeyException e) {
            return false;
        }
    }

    /**
     * Finishes the row that the transaction of the calling thread has inserted; false if the transaction no longer has
     * it. After a failed statement, PostgreSQL turns the commit into a rollback without an error. After a deadlock, the
     * other databases go on in a new transaction.
     */
    boolean finish(RunKey key, long writer) {
        JdbcTemplate jdbc = database.transactional();
        if (database.dialect() == Dialect.POSTGRESQL) {
            // In an aborted transaction any statement fails, so a trivial one serves as the test. One that reads the
            // table would make serializable runs conflict with each other.
            if (!database.withTransactionConnection(PostgresDriver::isTransactionOpen)) {
                jdbc.execute("select 1");
            }
            return true;
        }
        if (!mayUpdate.obtain()) {
            String sql = database.sql("select 1 from p2p_run where cluster_name = ? and run_key = ? and writer = ?");
            return !jdbc.queryForList(sql, database.cluster(), key.digest(), writer)
                    .isEmpty();
        }
        String sql =
                database.sql("update p2p_run set occurrence = ? where cluster_name = ? and run_key = ? and writer = ?");
        return jdbc.update(sql, key.text(), database.cluster(), key.digest(), writer) > 0;
    }

    /**
     * Whether a finished row is durable. A commit whose wait for a synchronous standby was cancelled is visible, and
     * may still be lost. It is replicated once a later write is: here that of a row which has expired already.
     */
    boolean confirm(RunKey key) {
        String sql =
                database.sql("insert into p2p_run (cluster_name, run_key, occurrence, scope_name, writer, expires_at)"
                        + " select cluster_name, ?, 'probe', '', 0, 0 from p2p_run"
                        + " where cluster_name = ? and run_key = ? and occurrence <> ?");
        byte[] later = RunKey.ofProbe().digest();
        return database.autoCommit(jdbc -> jdbc.update(sql, later, database.cluster(), key.digest(), UNFINISHED)) > 0;
    }

    /** Deletes the committed row of a writer, if there is one. */
    void delete(RunKey key, long writer) {
        String sql = database.sql("delete from p2p_run where cluster_name = ? and run_key = ? and writer = ?");
        database.autoCommit(jdbc -> jdbc.update(sql, database.cluster(), key.digest(), writer));
    }

    /** Commits a row at once unless its key exists, and returns the scope of the row that was first. */
    String insertOrGetScope(RunKey key) {
        String sql = database.sql("select scope_name from p2p_run where cluster_name = ? and run_key = ?");
        requireKey();
        return database.autoCommit(jdbc -> insert(jdbc, key, key.text(), 0)
                ? key.scope()
                : Objects.requireNonNull(jdbc.queryForObject(sql, String.class, database.cluster(), key.digest())));
    }

    /**
     * Deletes up to {@link #BATCH} expired rows of the cluster, and returns their number. It deletes by primary key: in
     * MySQL, a delete by range would lock the rows and gaps that it passes.
     */
    int deleteExpired() {
        // In a subquery the time is a constant, for which PostgreSQL uses the index.
        String now = "(select " + database.dialect().now() + ")";
        String select = database.sql(
                "select run_key from p2p_run where cluster_name = ? and expires_at < %s order by expires_at limit %s"
                        .formatted(now, BATCH));
        String delete = database.sql(
                switch (database.dialect()) {
                    case MYSQL ->
                        "delete p2p_run from p2p_run force index (primary) where cluster_name = ? and expires_at < %s and run_key in (%s)";
                    case POSTGRESQL, H2 ->
                        "delete from p2p_run where cluster_name = ? and expires_at < %s and run_key in (%s)";
                });
        return database.autoCommit(jdbc -> {
            List<byte[]> keys = jdbc.query(select, (row, index) -> row.getBytes(1), database.cluster());
            if (keys.isEmpty()) {
                return 0;
            }
            List<Object> arguments = new ArrayList<>(List.of(database.cluster()));
            arguments.addAll(keys);
            String marks = String.join(", ", Collections.nCopies(keys.size(), "?"));
            return jdbc.update(delete.formatted(now, marks), arguments.toArray());
        });
    }
}
