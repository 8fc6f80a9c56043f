package io.barrel.p2p.internal.base.concurrent;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The stages that one completion runs on a thread of a {@link CallbackScheduler}. It owns the calls of the node that
 * they make, and is created only when they make one or wait. The scheduler's lock guards its state and completions, and
 * its own monitor the converted futures.
 */
public final class Callback {

    enum State {
        RUNNING,
        /** In {@code join} or {@code get} of a {@link NodeFuture}. */
        WAITING,
        /** As {@link #WAITING_INDIRECTLY}, but not for long. It gets its completions, and still keeps its turn. */
        WAITING_BRIEFLY,
        /** In a plain future that depends on a {@link NodeFuture}, as far as the last poll could tell. */
        WAITING_INDIRECTLY
    }

    /** A future for which {@code toCompletableFuture()} was called, and its number of dependent stages then. */
    private record Converted(NodeFuture<?> future, int dependents) {}

    final CallbackWorker worker;

    /** The completions of its calls that were queued while it did not wait. */
    final Queue<CompletionBatch> completions = new ArrayDeque<>(0);

    State state = State.RUNNING;

    /** How many polls in a row have found it waiting. */
    int polls;

    private final Queue<Converted> converted = new ArrayDeque<>(1);

    /** The callback that owns the completed call. It may wait for a stage that this one composes. */
    private volatile @Nullable Callback parent;

    private volatile boolean returned;

    Callback(CallbackWorker worker, @Nullable Callback parent) {
        this.worker = worker;
        this.parent = running(parent);
    }

    /** The callback that this thread is in; null if there is none. */
    public static @Nullable Callback current() {
        return CallbackWorker.currentCallback();
    }

    /** The owner of a call, or else its nearest ancestor, that has not returned; null if there is none. Any thread. */
    public static @Nullable Callback running(@Nullable Callback owner) {
        Callback next = owner;
        while (next != null && next.returned) {
            next = next.parent;
        }
        return next;
    }

    /** Its nearest ancestor that has not returned; null if there is none. */
    @Nullable
    Callback ancestor() {
        return running(parent);
    }

    void onReturned() {
        // Otherwise a pipeline of callbacks would retain all its ancestors.
        parent = ancestor();
        returned = true;
    }

    /** It may be about to wait for that future within a plain one. So may a parent that composes such futures. */
    void onConverted(NodeFuture<?> future) {
        Converted added = new Converted(future, future.getNumberOfDependents());
        add(added);
        Callback owner = ancestor();
        if (owner != null && owner.hasEverConverted()) {
            owner.add(added);
        }
        worker.scheduler.pollSoon();
    }

    private synchronized void add(Converted added) {
        while (!converted.isEmpty() && converted.element().future().isDone()) {
            converted.remove();
        }
        converted.add(added);
    }

    private synchronized boolean hasEverConverted() {
        return !converted.isEmpty();
    }

    /** Whether a future that it has converted is not complete. */
    synchronized boolean hasConverted() {
        return converted.stream().anyMatch(each -> !each.future().isDone());
    }

    /** Whether such a future has since got a dependent stage, as from {@code allOf}. */
    synchronized boolean hasCombined() {
        return converted.stream().anyMatch(each -> each.future().getNumberOfDependents() > each.dependents());
    }
}
