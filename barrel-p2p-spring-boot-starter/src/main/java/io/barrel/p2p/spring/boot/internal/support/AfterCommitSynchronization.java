package io.barrel.p2p.spring.boot.internal.support;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runs an action after the commit of a transaction. Used by one thread until the transaction has ended. */
final class AfterCommitSynchronization<T> implements TransactionSynchronization {

    private final String what;
    private final Supplier<CompletionStage<T>> action;
    private final Transactions transactions;
    private final CompletableFuture<T> result = new NodeFuture<>();

    /** Savepoints that were created after this was registered. A rollback to one of them does not cancel the action. */
    private final Set<Object> laterSavepoints = Collections.newSetFromMap(new IdentityHashMap<>(2));

    private boolean rolledBack;

    private AfterCommitSynchronization(String what, Supplier<CompletionStage<T>> action, Transactions transactions) {
        this.what = what;
        this.action = action;
        this.transactions = transactions;
    }

    /** As {@link Transactions#afterCommit}, for a thread that is in a transaction. */
    static <T> CompletionStage<T> register(
            ThreadTransaction transaction,
            String what,
            Supplier<CompletionStage<T>> action,
            Transactions transactions) {
        AfterCommitSynchronization<T> later = new AfterCommitSynchronization<>(what, action, transactions);
        transaction.onEnd(later::onEnd);
        TransactionSynchronizationManager.registerSynchronization(later);
        return later.result;
    }

    @Override
    public void savepoint(Object savepoint) {
        laterSavepoints.add(savepoint);
    }

    @Override
    public void savepointRollback(Object savepoint) {
        rolledBack |= !laterSavepoints.contains(savepoint);
    }

    private void onEnd(int status) {
        if (rolledBack || status == STATUS_ROLLED_BACK) {
            result.completeExceptionally(
                    new CancellationException("Did not " + what + ": the transaction was rolled back"));
        } else if (status != STATUS_COMMITTED) {
            String message = "Did not " + what + ": it is not known whether the transaction was committed";
            if (result.completeExceptionally(new CancellationException(message))) {
                transactions.report(message, null);
            }
        } else if (!result.isDone()) {
            begin();
        }
    }

    private void begin() {
        CompletionStage<T> begun = ApplicationCode.call(action::get, failure -> {
            // The node reports a stage that fails, but not all that is thrown.
            transactions.report("The transaction was committed, but this node could not " + what, failure);
            return CompletableFuture.failedStage(failure);
        });
        Futures.relay(begun, result);
    }
}
