package io.barrel.p2p.spring.boot.jdbc;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.StaleFenceException;
import io.barrel.p2p.spring.boot.internal.jdbc.Dialect;
import io.barrel.p2p.spring.boot.internal.jdbc.Schema;
import io.barrel.p2p.spring.boot.internal.jdbc.TableKey;
import io.barrel.p2p.wire.NodeId;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.support.DataAccessUtils;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The table that holds the greatest fence of each name.
 *
 * <p>InnoDB rolls back all but one of the transactions that wait for an insert that is rolled back, so callers retry.
 * Inserting the row on a second connection would avoid that, but can exhaust the pool.
 */
final class FenceTable {

    /** The statement that creates the table. Users may copy it. */
    static final ClassPathResource SCRIPT = new ClassPathResource("p2p_fence.sql", FenceTable.class);

    private static final Pattern NAME = Pattern.compile("\\w+(\\.\\w+){0,2}");

    private static final String MYSQL_OPTIONS = " engine = InnoDB character set utf8mb4 collate utf8mb4_bin";

    /** The error codes of a deadlock, and of a row that has changed since the snapshot. */
    private static final Set<Integer> MYSQL_CONFLICTS = Set.of(1213, 1020);

    /** The database has rolled the transaction back in favour of another one, so a new one may succeed at once. */
    static final class ConflictException extends CannotAcquireLockException {

        private static final long serialVersionUID = 1L;

        ConflictException(String name, SQLException cause) {
            super(
                    "Another transaction wrote the fencing token of " + name
                            + " at the same time. Try again in a new transaction",
                    cause);
        }
    }

    /** The name is the one that was inserted. The table's collation may take others for the same. */
    private record Row(String name, Fence fence) {}

    private final JdbcTemplate jdbc;
    private final PlatformTransactionManager transactions;
    private final String table;

    FenceTable(JdbcTemplate jdbc, PlatformTransactionManager transactions, String table) {
        if (!NAME.matcher(table).matches()) {
            throw new IllegalArgumentException(
                    "The name of a table must consist of letters, digits and underscores, optionally with a"
                            + " schema before it, found '"
                            + table + "'");
        }
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.table = table;
    }

    /**
     * Writes a fence unless the table has a greater one for that name. Locks the row until the current transaction
     * ends, and waits if another transaction has locked it.
     *
     * @throws StaleFenceException if the table has a greater fence
     * @throws ConcurrencyFailureException if this transaction does not see what others have written
     * @throws IllegalTransactionStateException if the current transaction does not belong to this data source
     */
    void raise(String name, Fence fence) {
        if (!Boolean.TRUE.equals(jdbc.execute((ConnectionCallback<Boolean>) this::isInTransaction))) {
            throw new IllegalTransactionStateException("The transaction does not belong to the data source of " + table
                    + ": the fence needs the transaction manager of its data source");
        }
        Row row = isMySql() ? lockInMySql(name, fence) : lock(name, fence);
        // Compared here, because each database and each collation orders text in its own way.
        int order = row.fence().compareTo(fence);
        if (order > 0) {
            throw stale(name, fence, row);
        }
        if (order < 0) {
            jdbc.update(
                    "update " + table + " set term = ?, holder = ? where name = ?",
                    fence.term(),
                    fence.holder().value(),
                    name);
        }
    }

    /** Checks that statements run in the transaction. Otherwise they would be committed at once, or never. */
    private boolean isInTransaction(Connection connection) throws SQLException {
        boolean managed = !(transactions instanceof ResourceTransactionManager manager)
                || !(manager.getResourceFactory() instanceof DataSource dataSource)
                || DataSourceUtils.isConnectionTransactional(
                        DataSourceUtils.getTargetConnection(connection), dataSource);
        return managed && !connection.getAutoCommit();
    }

    private boolean isMySql() {
        return dialect().equals(Optional.of(Dialect.MYSQL));
    }

    private void requireKey() {
        dialect().ifPresent(dialect -> TableKey.ofFence(table).require(jdbc, dialect));
    }

    /** Empty for the other databases, whose keys are not checked. */
    private Optional<Dialect> dialect() {
        return jdbc.execute(
                (Connection connection) -> Dialect.find(connection.getMetaData().getDatabaseProductName()));
    }

    /** Locks and reads the row of a name, in standard SQL. If there is none, inserts it with this fence. */
    private Row lock(String name, Fence fence) {
        if (!lockExisting(name) && !tryInsert(name, fence) && !lockExisting(name)) {
            throw new ConcurrencyFailureException("Other transactions write the fencing token of " + name
                    + " at the same time, and this one does not see their changes. Try again in a new transaction");
        }
        return read(name, "");
    }

    private boolean lockExisting(String name) {
        return jdbc.update("update " + table + " set term = term where name = ?", name) > 0;
    }

    /**
     * Does the same in InnoDB. There, an update of a missing row locks the gap where others insert theirs, the update
     * count depends on a driver setting, and a plain query reads a snapshot, or takes one too early for the work.
     */
    private Row lockInMySql(String name, Fence fence) {
        try {
            insert(name, fence, " on duplicate key update term = term");
            return read(name, " for update");
        } catch (DataAccessException e) {
            if (e.getCause() instanceof SQLException cause && MYSQL_CONFLICTS.contains(cause.getErrorCode())) {
                throw new ConflictException(name, cause);
            }
            throw e;
        }
    }

    /**
     * Reads the only row of a name. In MySQL, this is what notices a missing key: each upsert then adds a row, and the
     * locking read waits for those of other transactions.
     */
    private Row read(String name, String clause) {
        List<Row> rows = jdbc.query(
                "select name, term, holder from " + table + " where name = ?" + clause,
                (row, number) -> new Row(row.getString(1), new Fence(row.getLong(2), NodeId.of(row.getString(3)))),
                name);
        if (rows.size() > 1) {
            requireKey();
        }
        return DataAccessUtils.requiredSingleResult(rows);
    }

    private void insert(String name, Fence fence, String clause) {
        jdbc.update(
                "insert into " + table + " (name, term, holder) values (?, ?, ?)" + clause,
                name,
                fence.term(),
                fence.holder().value());
    }

    /**
     * Inserts the first fence of a name. Waits for others that insert it too; returns false if one of them has
     * committed.
     */
    private boolean tryInsert(String name, Fence fence) {
        requireKey();
        return Boolean.TRUE.equals(jdbc.execute((ConnectionCallback<Boolean>) connection -> {
            // In some databases a transaction can only continue after a failed statement if it rolls back to a
            // savepoint.
            Savepoint before = connection.setSavepoint();
            try {
                insert(name, fence, "");
                return true;
            } catch (DuplicateKeyException e) {
                connection.rollback(before);
                return false;
            }
        }));
    }

    private StaleFenceException stale(String name, Fence fence, Row row) {
        Fence recorded = row.fence();
        String advice = row.name().equals(name)
                ? "If a wrong clock caused that token, delete its row"
                : "The table treats '%s' as '%s': use another name, or a binary collation".formatted(name, row.name());
        return new StaleFenceException(
                "%s (term %d) may not write to %s: %s has a newer fencing token, of %s (term %d). %s"
                        .formatted(
                                fence.holder(), fence.term(), name, table, recorded.holder(), recorded.term(), advice),
                recorded);
    }

    /** Creates the table if absent, in its own transactions: a failure or implicit commit would end the caller's. */
    void create() {
        TransactionTemplate own = new TransactionTemplate(transactions);
        own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        String script = Schema.read(SCRIPT).replace(JdbcFence.TABLE, table);
        Schema.create(
                table,
                isMySql() ? script.replace(";", MYSQL_OPTIONS + ";") : script,
                work -> own.executeWithoutResult(status -> work.run(jdbc)));
    }
}
