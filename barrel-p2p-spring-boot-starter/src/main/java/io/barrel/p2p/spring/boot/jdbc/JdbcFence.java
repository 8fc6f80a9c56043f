package io.barrel.p2p.spring.boot.jdbc;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.StaleFenceException;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.leader.Leadership;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Prevents former leaders from writing to a database. Each transaction first writes the {@linkplain Fence fencing
 * token} of its leader into a row, and fails if the row has a greater one. Then it does its work. So <b>no transaction
 * of a former leader commits after one of a later leader has</b>. This holds during a network partition, after a GC
 * pause and with clock skew, if the isolation level is {@code READ COMMITTED} or higher.
 *
 * <p>Only what the work writes in this transaction is protected, not other transactions that it begins
 * ({@code REQUIRES_NEW}), other databases or other threads.
 *
 * <p>Each method joins the transaction of the thread, or begins one. If a method throws, the transaction is rolled
 * back. The row is locked until the transaction ends. So only one transaction with the same name runs at a time in the
 * whole cluster, and a new leader waits until the transaction of the former one has ended. Thread-safe.
 */
public final class JdbcFence {

    /** The default name of the table. */
    public static final String TABLE = "p2p_fence";

    /** The maximum length of a name, in characters. */
    public static final int MAX_NAME = 200;

    /** Each conflict lets another transaction through, and HikariCP runs ten at a time by default. */
    private static final int ATTEMPTS = 10;

    private final FenceTable table;
    private final TransactionTemplate transaction;
    private final SuspendedNames suspended = new SuspendedNames();

    /**
     * Stores fencing tokens in the table {@value #TABLE}.
     *
     * @param dataSource the database to which the work writes
     * @param transactions the transaction manager of that data source
     */
    public JdbcFence(DataSource dataSource, PlatformTransactionManager transactions) {
        this(dataSource, transactions, TABLE);
    }

    /**
     * Stores fencing tokens in another table with the same columns.
     *
     * @param dataSource the database to which the work writes
     * @param transactions the transaction manager of that data source
     * @param table its name, with or without a schema: letters, digits and underscores
     * @throws IllegalArgumentException if the name of the table is not valid
     */
    public JdbcFence(DataSource dataSource, PlatformTransactionManager transactions, String table) {
        this.table = new FenceTable(new JdbcTemplate(dataSource), transactions, table);
        this.transaction = new TransactionTemplate(transactions);
    }

    /**
     * Runs work as the leader. If the database refuses this leader, {@link Leadership#refused} is called.
     *
     * @param leadership the leadership of this node
     * @param name names what the work writes to, such as the name of the election; 1 to {@value #MAX_NAME} characters
     * @param work runs in the transaction
     * @throws StaleFenceException if a later leader has written under this name
     * @throws io.barrel.p2p.leader.LeadershipLostException if this node is no longer the leader
     * @throws org.springframework.dao.ConcurrencyFailureException if others wrote at the same time and this transaction
     *     cannot continue at its isolation level: retry in a new transaction
     * @throws IllegalTransactionStateException if the transaction is read-only, does not belong to the data source, or
     *     would wait for one that this thread has suspended
     * @throws IllegalArgumentException if the name is not valid
     */
    public void run(Leadership leadership, String name, Runnable work) {
        call(leadership, name, resultless(work));
    }

    /** Runs work as the leader and returns its result. See {@link #run(Leadership, String, Runnable)}. */
    public <T extends @Nullable Object> T call(Leadership leadership, String name, Supplier<T> work) {
        return inTransaction(() -> take(leadership, name), work);
    }

    /**
     * Runs work as the holder of a fencing token, such as that of a shard. See
     * {@link #run(Leadership, String, Runnable)}. If the database refuses the token, the caller has to report it, as
     * with {@link io.barrel.p2p.shard.ShardGroup#refused}.
     */
    public void run(Fence fence, String name, Runnable work) {
        call(fence, name, resultless(work));
    }

    /** Runs work as the holder of a fencing token and returns its result. See {@link #run(Fence, String, Runnable)}. */
    public <T extends @Nullable Object> T call(Fence fence, String name, Supplier<T> work) {
        return inTransaction(() -> take(fence, name), work);
    }

    /**
     * Creates the table unless it exists, in a transaction of its own. Several nodes may call this at the same time.
     */
    public void createTable() {
        table.create();
    }

    /** Begins again after a conflict, but only if nothing else has happened in the transaction. */
    private <T extends @Nullable Object> T inTransaction(Runnable fencing, Supplier<T> work) {
        AtomicBoolean repeatable = new AtomicBoolean();
        for (int attempt = 1; ; attempt++) {
            try {
                return transaction.execute(status -> {
                    repeatable.set(status.isNewTransaction());
                    fencing.run();
                    repeatable.set(false);
                    return work.get();
                });
            } catch (FenceTable.ConflictException e) {
                if (!repeatable.get() || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void take(Leadership leadership, String name) {
        leadership.requireHeld();
        try {
            take(leadership.fence(), name);
        } catch (StaleFenceException e) {
            leadership.refused(e.recorded());
            throw e;
        }
    }

    private void take(Fence fence, String name) {
        if (name.isBlank() || name.length() > MAX_NAME) {
            throw new IllegalArgumentException("The name of a fence must have 1 to " + MAX_NAME + " characters, found '"
                    + LogSafeText.of(name) + "'");
        }
        if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            throw new IllegalTransactionStateException(
                    "A read-only transaction cannot write the fencing token of " + name);
        }
        suspended.require(name);
        table.raise(name, fence);
    }

    private static Supplier<@Nullable Void> resultless(Runnable work) {
        return () -> {
            work.run();
            return null;
        };
    }
}
