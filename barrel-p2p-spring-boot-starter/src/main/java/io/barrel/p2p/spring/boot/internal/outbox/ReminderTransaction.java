package io.barrel.p2p.spring.boot.internal.outbox;

import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import io.barrel.p2p.internal.client.schedule.PreparedReminders;
import io.barrel.p2p.internal.client.schedule.PreparedReminders.Applied;
import io.barrel.p2p.internal.client.schedule.PreparedReminders.Change;
import io.barrel.p2p.internal.client.schedule.PreparedReminders.Prepared;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.spring.boot.internal.support.ThreadTransaction;
import io.barrel.p2p.spring.boot.internal.support.Transactions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The changes of reminders that one transaction makes. They get their timestamps before the commit, and are applied
 * after it. A subclass makes them survive a crash in between. Used by the thread of the transaction.
 */
abstract class ReminderTransaction implements TransactionSynchronization {

    static final String LOGGER = "io.barrel.p2p.spring.boot.schedule.P2pReminders";

    private static final Logger log = LoggerFactory.getLogger(LOGGER);

    final PreparedReminders reminders;
    final Transactions reporter;

    /** All calls in their order, also those that were undone. */
    final List<Call<?>> calls = new ArrayList<>();

    /** The last call for each reminder, of those that are in force. */
    final Map<Key, Call<?>> latest = new HashMap<>();

    /** How many calls precede each savepoint. None precedes those that are older than this object. */
    private final IdentityHashMap<Object, Integer> savepoints = new IdentityHashMap<>(2);

    private final Map<Key, CompletableFuture<Applied>> applied = new HashMap<>();

    /** Whether the commit has begun. */
    boolean committing;

    record Key(String topic, String name) {}

    static final class Call<T extends @Nullable Object> {
        final Change change;
        final Key key;
        final boolean isVisible;
        final Function<Cancelled, T> value;

        /** Completes after the commit. */
        final CompletableFuture<T> result = new NodeFuture<>();

        Prepared prepared;
        boolean isInForce = true;

        Call(Change change, Key key, boolean isVisible, Prepared prepared, Function<Cancelled, T> value) {
            this.change = change;
            this.key = key;
            this.isVisible = isVisible;
            this.prepared = prepared;
            this.value = value;
        }

        /** What the reminder was doing before, as the caller wants it. */
        T answer() {
            return value.apply(prepared.found());
        }

        void complete() {
            result.complete(answer());
        }
    }

    ReminderTransaction(PreparedReminders reminders, Transactions reporter) {
        this.reminders = reminders;
        this.reporter = reporter;
    }

    /** Takes part in a transaction. */
    final void join(ThreadTransaction transaction) {
        committing = !transaction.beforeCommit(this::beforeCommit);
        transaction.onEnd(this::onEnd);
        TransactionSynchronizationManager.registerSynchronization(this);
    }

    /** A call is about to be added. If this throws, it is not. */
    abstract void record(Call<?> call);

    /** The commit begins, and a call was prepared again or has been cancelled. Returns whether it is in force. */
    abstract boolean recordAgain(Call<?> call, boolean isCancelled);

    /** The transaction has ended with that status. Each call must now be applied or failed. */
    abstract void onEnd(int status);

    /** Adds a call. If it is visible, the transaction reads it before the commit. */
    final <T extends @Nullable Object> Call<T> add(Change change, boolean isVisible, Function<Cancelled, T> value) {
        reminders.checkCapacity(change);
        Key key = new Key(change.topic(), change.name());
        Call<T> call = new Call<>(change, key, isVisible, prepare(change, key), value);
        record(call);
        calls.add(call);
        latest.put(key, call);
        return call;
    }

    private Prepared prepare(Change change, Key key) {
        Call<?> earlier = latest.get(key);
        return reminders.prepare(change, earlier == null ? null : earlier.prepared);
    }

    /** Whether the transaction reads its own change of a reminder. */
    final boolean shows(String topic, String name) {
        Call<?> call = latest.get(new Key(topic, name));
        return call != null && call.isVisible;
    }

    /** A reminder that it {@link #shows}; empty if it has cancelled it. */
    final Optional<ReminderStatus> find(String topic, String name) {
        return status(Objects.requireNonNull(latest.get(new Key(topic, name))));
    }

    /** The reminders of a topic that it has scheduled, and {@link #shows}. */
    final Stream<ReminderStatus> list(String topic) {
        return latest.values().stream()
                .filter(call -> call.isVisible && call.key.topic().equals(topic))
                .flatMap(call -> status(call).stream());
    }

    private Optional<ReminderStatus> status(Call<?> call) {
        return reminders.status(call.change, call.prepared);
    }

    @Override
    public final void savepoint(Object savepoint) {
        savepoints.put(savepoint, calls.size());
    }

    @Override
    public final void savepointRollback(Object savepoint) {
        calls.subList(savepoints.getOrDefault(savepoint, 0), calls.size()).forEach(call -> call.isInForce = false);
        latest.clear();
        calls.stream().filter(call -> call.isInForce).forEach(call -> latest.put(call.key, call));
    }

    /**
     * Prepares each call again: delays count from now, and a transaction that has waited for the locks of another gets
     * the later timestamps. If this throws, the transaction is rolled back.
     */
    void beforeCommit() {
        committing = true;
        latest.clear();
        for (Call<?> call : calls) {
            if (call.isInForce) {
                boolean isCancelled = call.result.isDone();
                call.prepared = isCancelled ? call.prepared : prepare(call.change, call.key);
                call.isInForce = recordAgain(call, isCancelled);
            }
            if (call.isInForce) {
                latest.put(call.key, call);
            }
        }
    }

    /**
     * Applies a committed call. Only the last change of a reminder is written, so that it cannot fire in between.
     *
     * @param fallback what makes the call take effect if this node fails to apply it; null if nothing is known to
     * @param isDurable whether the call is stored already; if not, its result waits for the store
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the stage completes the result
    final CompletableFuture<Applied> apply(Call<?> call, @Nullable String fallback, boolean isDurable) {
        if (call.result.isCancelled()) {
            log.atWarn()
                    .log(
                            "A future was cancelled after the commit had begun: this node will {} anyway",
                            call.change.forLog());
        }
        Call<?> last = latest.getOrDefault(call.key, call);
        CompletableFuture<Applied> entry =
                applied.computeIfAbsent(call.key, key -> reminders.apply(last.change, last.prepared));
        (isDurable ? entry : reminders.whenStored(List.of(entry)))
                .thenCompose(done -> reminders.whenCopied(call.change))
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        call.complete();
                    } else {
                        fail(call, Futures.cause(failure), entry.isCompletedExceptionally() ? fallback : null);
                    }
                });
        return entry;
    }

    private void fail(Call<?> call, Throwable cause, @Nullable String fallback) {
        String failed = "The transaction was committed, but this node could not ";
        String outcome = fallback == null ? "" : ". " + fallback;
        reporter.report(failed + call.change.forLog() + outcome, cause);
        String message = failed + call.change.what() + outcome;
        reminders.onFailed(call.change, message + ": " + cause.getMessage(), cause);
        call.result.completeExceptionally(fallback == null ? cause : new IllegalStateException(message, cause));
    }

    /** Fails a call whose commit may or may not have happened. The consequence precedes the call's description. */
    final void failInDoubt(Call<?> call, String consequence) {
        String message = "It is not known whether the transaction was committed. " + consequence + " ";
        reporter.report(message + call.change.forLog(), null);
        call.result.completeExceptionally(new IllegalStateException(message + call.change.what()));
    }

    static void failRolledBack(Call<?> call) {
        call.result.completeExceptionally(
                new CancellationException("Did not " + call.change.what() + ": the transaction was rolled back"));
    }
}
