package io.barrel.p2p.spring.boot.internal.outbox;

import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import io.barrel.p2p.internal.client.schedule.PreparedReminders;
import io.barrel.p2p.internal.client.schedule.PreparedReminders.Applied;
import io.barrel.p2p.internal.client.schedule.PreparedReminders.Change;
import io.barrel.p2p.internal.client.schedule.PreparedReminders.Prepared;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.spring.boot.internal.jdbc.OutboxTable;
import io.barrel.p2p.spring.boot.internal.support.Transactions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The rows of one transaction. Each is inserted at its call, because a call may come too late for
 * {@link #beforeCommit}, as that of a JPA entity listener does. Used by the thread of the transaction.
 */
final class OutboxTransaction implements TransactionSynchronization {

    private static final Logger log = LoggerFactory.getLogger(ReminderOutbox.LOGGER);

    private final OutboxRelay relay;
    private final Transactions reporter;
    private final OutboxTable table;
    private final PreparedReminders reminders;

    /** The calls that have a row, in their order, and those that were undone. */
    private final List<Call<?>> calls = new ArrayList<>();

    /** The last change of each reminder. */
    private final Map<Key, Prepared> latest = new HashMap<>();

    /** How many calls precede each savepoint. None precedes those that are older than this object. */
    private final IdentityHashMap<Object, Integer> savepoints = new IdentityHashMap<>(2);

    /** How many calls are known to precede the commit. Spring does not tell whether later ones follow it. */
    private int beforeCompletion;

    private boolean committing;
    private boolean committed;
    private boolean inDoubt;

    private record Key(String topic, String name) {}

    private static final class Call<T extends @Nullable Object> {
        final String id;
        final Change change;
        final Key key;
        final Function<Cancelled, T> value;
        final CompletableFuture<T> result = new NodeFuture<>();

        /** What the row holds. */
        Prepared prepared;

        boolean hasRow = true;

        Call(String id, Change change, Key key, Prepared prepared, Function<Cancelled, T> value) {
            this.id = id;
            this.change = change;
            this.key = key;
            this.prepared = prepared;
            this.value = value;
        }

        void complete() {
            result.complete(value.apply(prepared.found()));
        }
    }

    OutboxTransaction(OutboxRelay relay, Transactions reporter) {
        this.relay = relay;
        this.reporter = reporter;
        this.table = relay.table();
        this.reminders = relay.reminders();
    }

    /** Nodes in one JVM may share a transaction. */
    boolean belongsTo(OutboxRelay other) {
        return relay.equals(other);
    }

    /** Whether this is known to be committed. */
    boolean isCommitted() {
        return committed;
    }

    /** Inserts the row of a change. The result is computed from what the reminder was doing before. */
    <T extends @Nullable Object> CompletableFuture<T> add(Change change, Function<Cancelled, T> value) {
        reminders.checkCapacity(change);
        Key key = new Key(change.topic(), change.name());
        Prepared prepared = reminders.prepare(change, latest.get(key));
        Call<T> call = new Call<>(table.insert(prepared.entry()), change, key, prepared, value);
        calls.add(call);
        latest.put(key, prepared);
        return call.result;
    }

    @Override
    public void savepoint(Object savepoint) {
        savepoints.put(savepoint, calls.size());
    }

    @Override
    public void savepointRollback(Object savepoint) {
        calls.subList(savepoints.getOrDefault(savepoint, 0), calls.size()).forEach(call -> call.hasRow = false);
        latest.clear();
        calls.stream().filter(call -> call.hasRow).forEach(call -> latest.put(call.key, call.prepared));
    }

    /**
     * Prepares each row again: delays count from now, and a transaction that has waited for the locks of another gets
     * the later timestamps. If this throws, the transaction is rolled back.
     */
    @Override
    public void beforeCommit(boolean readOnly) {
        committing = true;
        latest.clear();
        for (Call<?> call : calls) {
            if (call.hasRow && call.result.isDone()) {
                table.withdraw(call.id);
                call.hasRow = false;
            } else if (call.hasRow) {
                call.prepared = reminders.prepare(call.change, latest.get(call.key));
                // The application may have rolled back to a savepoint that Spring does not know.
                call.hasRow = table.update(call.id, call.prepared.entry());
            }
            if (call.hasRow) {
                latest.put(call.key, call.prepared);
            }
        }
    }

    @Override
    public void beforeCompletion() {
        beforeCompletion = calls.size();
        List<TransactionSynchronization> all = TransactionSynchronizationManager.getSynchronizations();
        if (committing && !equals(all.get(all.size() - 1))) {
            inDoubt = calls.stream().filter(call -> call.hasRow).limit(1).anyMatch(this::hasLostRow);
        }
    }

    /** If a later callback has caught a failed statement's exception, the commit may roll back without an error. */
    private boolean hasLostRow(Call<?> call) {
        try {
            return !table.has(call.id);
        } catch (DataAccessException e) {
            log.atDebug().setCause(e).log("The transaction with the row {} was aborted", call.id);
            return true;
        }
    }

    @Override
    public void afterCommit() {
        committed = true;
    }

    @Override
    public void afterCompletion(int reported) {
        int status = inDoubt && reported == STATUS_COMMITTED ? STATUS_UNKNOWN : reported;
        for (int i = 0; i < calls.size(); i++) {
            Call<?> call = calls.get(i);
            if (call.hasRow && status == STATUS_COMMITTED) {
                apply(call, i < beforeCompletion);
            } else if (call.hasRow && status == STATUS_UNKNOWN) {
                String message = "It is not known whether the transaction was committed. If it was, its row in the"
                        + " outbox will " + call.change.forLog() + ". " + Transactions.UNKNOWN_OUTCOME_HINT;
                reporter.report(message, null);
                call.result.completeExceptionally(new IllegalStateException(message));
            } else {
                withdrawFromOuterTransaction(call);
                call.result.completeExceptionally(new CancellationException(
                        "Did not " + call.change.what() + ": the transaction was rolled back"));
            }
        }
        // Some managers report a commit whose response was lost as a rollback.
        if (status == STATUS_UNKNOWN || (status == STATUS_ROLLED_BACK && committing)) {
            relay.onUnknownResult();
        }
    }

    /** What was rolled back may be a transaction of another data source, within the one that has the row. */
    private void withdrawFromOuterTransaction(Call<?> call) {
        if (call.hasRow && DataSourceTransactions.areSeveral()) {
            try {
                table.withdraw(call.id);
            } catch (DataAccessException e) {
                log.atDebug().setCause(e).log("The connection with the row {} has failed", call.id);
            }
        }
    }

    /** If the row is not known to be committed, the result waits for the store, as that of a plain call does. */
    @SuppressWarnings("FutureReturnValueIgnored") // the stage completes the result
    private void apply(Call<?> call, boolean isDurable) {
        if (call.result.isCancelled()) {
            log.atWarn()
                    .log(
                            "A future was cancelled after the commit had begun: this node will {} anyway",
                            call.change.forLog());
        }
        CompletableFuture<Applied> applied = reminders.apply(call.change, call.prepared);
        relay.onCommitted(new OutboxTable.Row(call.id, call.prepared.entry()), applied);
        (isDurable ? applied : reminders.whenStored(List.of(applied)))
                .thenCompose(done -> reminders.whenCopied(call.change))
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        call.complete();
                    } else {
                        fail(call, failure, isDurable && applied.isCompletedExceptionally());
                    }
                });
    }

    private void fail(Call<?> call, Throwable failure, boolean isLeftInTable) {
        Throwable cause = Futures.cause(failure);
        String failed = "The transaction was committed, but this node could not ";
        String outcome = isLeftInTable ? ". Its row stays in the outbox, and takes effect later" : "";
        reporter.report(failed + call.change.forLog() + outcome, cause);
        String message = failed + call.change.what() + outcome;
        reminders.onFailed(call.change, message + ": " + cause.getMessage(), cause);
        call.result.completeExceptionally(isLeftInTable ? new IllegalStateException(message, cause) : cause);
    }
}
