package io.barrel.p2p.spring.boot.schedule;

import java.util.ArrayList;
import java.util.List;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** Stands in for JPA's manager with Hibernate, whose commit flushes, and then calls its own synchronizations. */
final class HibernateLikeManager extends AbstractPlatformTransactionManager {

    private static final long serialVersionUID = 1L;

    private final transient Runnable flush;

    HibernateLikeManager(Runnable flush) {
        this.flush = flush;
    }

    interface Synchronization {
        void beforeCompletion();
    }

    /** Has the methods of the transaction object, its holder, its entity manager and its transaction. */
    static final class Transaction {

        private final List<Synchronization> synchronizations = new ArrayList<>();

        Transaction getEntityManagerHolder() {
            return this;
        }

        Transaction getEntityManager() {
            return this;
        }

        Transaction getTransaction() {
            return this;
        }

        boolean isActive() {
            return true;
        }

        void registerSynchronization(Synchronization synchronization) {
            synchronizations.add(synchronization);
        }
    }

    @Override
    protected Object doGetTransaction() {
        return new Transaction();
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {}

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
        flush.run();
        try {
            ((Transaction) status.getTransaction()).synchronizations.forEach(Synchronization::beforeCompletion);
        } catch (RuntimeException e) {
            throw new UnsupportedOperationException("Exception calling user Synchronization", e);
        }
    }

    @Override
    protected void doRollback(DefaultTransactionStatus status) {}
}
