package io.barrel.p2p.spring.boot.jdbc;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.StaleFenceException;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The table that holds the greatest fence of each name. */
final class FenceTable {

    /** The statement that creates the table. Users may copy it. */
    static final ClassPathResource SCRIPT = new ClassPathResource("p2p_fence.sql", FenceTable.class);

    private static final Pattern NAME = Pattern.compile("\\w+(\\.\\w+){0,2}");

    /**
     * The first attempt may find no row, and the second one a row that was inserted in the meantime. A transaction that
     * still fails after that does not see what others commit, and further attempts would not help.
     */
    private static final int ATTEMPTS = 3;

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
        Fence replaceable = fence;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (replace(name, replaceable, fence)) {
                return;
            }
            List<Fence> recorded = read(name);
            if (recorded.isEmpty()) {
                if (insert(name, fence)) {
                    return;
                }
            } else if (recorded.get(0).compareTo(fence) > 0) {
                throw stale(name, fence, recorded.get(0));
            } else {
                replaceable = recorded.get(0);
            }
        }
        throw new ConcurrencyFailureException("Other transactions write the fence of " + name
                + " at the same time, and this one does not see their changes. Try again in a new transaction");
    }

    /** Checks that statements run in the transaction. Otherwise they would be committed at once, or never. */
    private boolean isInTransaction(Connection connection) throws SQLException {
        boolean managed = !(transactions instanceof ResourceTransactionManager manager)
                || !(manager.getResourceFactory() instanceof DataSource dataSource)
                || DataSourceUtils.isConnectionTransactional(
                        DataSourceUtils.getTargetConnection(connection), dataSource);
        return managed && !connection.getAutoCommit();
    }

    /**
     * Replaces a fence with a lower term, or exactly {@code replaceable}. Names of nodes are compared in Java, because
     * databases order text differently.
     */
    private boolean replace(String name, Fence replaceable, Fence fence) {
        return jdbc.update(
                        "update " + table
                                + " set term = ?, holder = ? where name = ? and (term < ? or (term = ? and holder = ?))",
                        fence.term(),
                        fence.holder().value(),
                        name,
                        fence.term(),
                        replaceable.term(),
                        replaceable.holder().value())
                > 0;
    }

    private List<Fence> read(String name) {
        return jdbc.query(
                "select term, holder from " + table + " where name = ?",
                (row, number) -> new Fence(row.getLong(1), NodeId.of(row.getString(2))),
                name);
    }

    /**
     * Inserts the first fence of a name. Waits for others that insert it too; returns false if one of them has
     * committed.
     */
    private boolean insert(String name, Fence fence) {
        return Boolean.TRUE.equals(jdbc.execute((ConnectionCallback<Boolean>) connection -> {
            // In some databases a transaction can only continue after a failed statement if it rolls back to a
            // savepoint.
            Savepoint before = connection.setSavepoint();
            try {
                jdbc.update(
                        "insert into " + table + " (name, term, holder) values (?, ?, ?)",
                        name,
                        fence.term(),
                        fence.holder().value());
                return true;
            } catch (DuplicateKeyException e) {
                connection.rollback(before);
                return false;
            }
        }));
    }

    private StaleFenceException stale(String name, Fence fence, Fence recorded) {
        return new StaleFenceException(
                ("%s (term %d) may not write to %s: %s has a later fence, of %s (term %d)."
                                + " If a wrong clock caused that fence, delete its row")
                        .formatted(fence.holder(), fence.term(), name, table, recorded.holder(), recorded.term()),
                recorded);
    }

    /** Creates the table unless it exists. */
    void create() {
        if (exists()) {
            return;
        }
        try {
            inNewTransaction(() -> jdbc.execute(script()));
        } catch (DataAccessException e) {
            // Another node may have been faster.
            if (!exists()) {
                throw e;
            }
        }
    }

    private boolean exists() {
        try {
            inNewTransaction(() -> jdbc.queryForList("select term from " + table + " where 1 = 0"));
            return true;
        } catch (BadSqlGrammarException e) {
            return false;
        }
    }

    /**
     * Runs a statement in a transaction of its own, so that a failure or an implicit commit does not affect that of the
     * caller.
     */
    private void inNewTransaction(Runnable statement) {
        TransactionTemplate template = new TransactionTemplate(transactions);
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        template.executeWithoutResult(status -> statement.run());
    }

    private String script() {
        try {
            return SCRIPT.getContentAsString(StandardCharsets.UTF_8)
                    .replace(JdbcFence.TABLE, table)
                    .replace(";", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
