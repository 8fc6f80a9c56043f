package io.barrel.p2p.spring.boot.messaging;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.SavepointManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Numbers by name, which others read as they were until a transaction commits them. */
public final class Ledger extends AbstractPlatformTransactionManager {

    private static final long serialVersionUID = 1L;

    private final transient Map<String, Integer> committed = new ConcurrentHashMap<>();
    private transient Runnable onCommit = () -> {};

    public Ledger() {
        setNestedTransactionAllowed(true);
    }

    /** What a transaction has written. */
    private static final class Writes implements SavepointManager {

        private Map<String, Integer> values = new TreeMap<>();

        @Override
        public Object createSavepoint() {
            return new TreeMap<>(values);
        }

        @Override
        @SuppressWarnings("unchecked")
        public void rollbackToSavepoint(Object savepoint) {
            values = new TreeMap<>((Map<String, Integer>) savepoint);
        }

        @Override
        public void releaseSavepoint(Object savepoint) {}
    }

    private @Nullable Writes current() {
        return (Writes) TransactionSynchronizationManager.getResource(this);
    }

    /** Writes within a transaction of this thread. */
    public void write(String name, int value) {
        Writes writes = current();
        if (writes == null) {
            throw new IllegalStateException("there is no transaction");
        }
        writes.values.put(name, value);
    }

    /** What is committed; 0 if nothing is. */
    public int read(String name) {
        return committed.getOrDefault(name, 0);
    }

    /** Every commit fails from now on, and nobody knows what became of it. */
    public void fail() {
        onCommit(() -> {
            throw new TransactionSystemException("the connection was lost");
        });
    }

    /** From now on, an action stands for the time that the database takes to commit. It may throw. */
    public void onCommit(Runnable action) {
        onCommit = action;
    }

    @Override
    protected Object doGetTransaction() {
        Writes writes = current();
        return writes == null ? new Writes() : writes;
    }

    @Override
    protected boolean isExistingTransaction(Object transaction) {
        return transaction.equals(current());
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {
        TransactionSynchronizationManager.bindResource(this, transaction);
    }

    @Override
    protected Object doSuspend(Object transaction) {
        return TransactionSynchronizationManager.unbindResource(this);
    }

    @Override
    protected void doResume(@Nullable Object transaction, Object suspended) {
        TransactionSynchronizationManager.bindResource(this, suspended);
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
        onCommit.run();
        committed.putAll(((Writes) status.getTransaction()).values);
    }

    @Override
    protected void doRollback(DefaultTransactionStatus status) {}

    @Override
    protected void doSetRollbackOnly(DefaultTransactionStatus status) {}

    @Override
    protected void doCleanupAfterCompletion(Object transaction) {
        TransactionSynchronizationManager.unbindResource(this);
    }
}
