package io.barrel.p2p.spring.boot.jdbc;

import java.util.HashSet;
import java.util.Set;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The names whose rows are locked by suspended transactions of this thread. Another transaction of the same thread
 * would wait for such a row forever, and most databases do not detect that.
 */
final class SuspendedNames {

    private final ThreadLocal<Set<String>> names = ThreadLocal.withInitial(HashSet::new);

    /**
     * Records that the current transaction locks the row of a name.
     *
     * @throws IllegalTransactionStateException if a suspended transaction has locked it
     */
    void require(String name) {
        if (names.get().contains(name)) {
            throw new IllegalTransactionStateException(
                    "This transaction would deadlock: a suspended transaction of the same thread has locked the"
                            + " fence of "
                            + name + ". Use another name, or the same transaction");
        }
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void suspend() {
                names.get().add(name);
            }

            @Override
            public void resume() {
                names.get().remove(name);
            }
        });
    }
}
