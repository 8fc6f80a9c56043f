package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.spring.boot.internal.support.Transactions;
import java.util.function.LongSupplier;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Binds a {@link CacheTransaction} to a transaction of Spring.
 *
 * <p>The transaction's thread uses it. Another thread may complete it, which a volatile flag shows.
 */
final class CacheSynchronization implements TransactionSynchronization {

    private static final Object KEY = CacheSynchronization.class;

    private final CacheTransaction transaction;

    /** With JTA, a transaction may complete on another thread, and stay bound to its own. */
    private volatile boolean completed;

    private CacheSynchronization(long start) {
        this.transaction =
                new CacheTransaction(start, TransactionSynchronizationManager.isCurrentTransactionReadOnly());
    }

    /** A transaction has begun on the current thread, after that time of {@link CacheClock}. */
    static void onBegin(long start) {
        if (Transactions.isActive()) {
            bind(() -> start);
        }
    }

    /** The current thread's instance, which is in a transaction. */
    static CacheTransaction current() {
        return bind(CacheClock::unknownStart);
    }

    private static CacheTransaction bind(LongSupplier start) {
        if (TransactionSynchronizationManager.getResource(KEY) instanceof CacheSynchronization bound
                && !bound.completed) {
            return bound.transaction;
        }
        CacheSynchronization synchronization = new CacheSynchronization(start.getAsLong());
        TransactionSynchronizationManager.registerSynchronization(synchronization);
        synchronization.resume();
        return synchronization.transaction;
    }

    /** First, so that other callbacks see the changes. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void suspend() {
        if (TransactionSynchronizationManager.getResource(KEY) == this) {
            TransactionSynchronizationManager.unbindResource(KEY);
        }
    }

    @Override
    public void resume() {
        TransactionSynchronizationManager.unbindResourceIfPossible(KEY);
        TransactionSynchronizationManager.bindResource(KEY, this);
    }

    @Override
    public void savepointRollback(Object savepoint) {
        transaction.discardValues();
    }

    @Override
    public void afterCommit() {
        transaction.commit();
    }

    @Override
    public void afterCompletion(int status) {
        completed = true;
        suspend();
        if (status != STATUS_COMMITTED) {
            transaction.discardValues();
        }
        transaction.complete();
    }
}
