package io.barrel.p2p.internal.base.concurrent;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A future whose completion can be handed off to the thread that is blocked on it, provided the application has added
 * no dependent stages. That saves waking an intermediate thread. Any thread may complete it or wait for it; the waiter
 * and the completion meet in one field, by compare-and-set.
 */
public class HandoffFuture<T> extends NodeFuture<T> {

    @SuppressWarnings("rawtypes") // an updater knows no parameters
    private static final AtomicReferenceFieldUpdater<HandoffFuture, @Nullable Object> WAITER =
            AtomicReferenceFieldUpdater.newUpdater(HandoffFuture.class, Object.class, "waiter");

    private final int internalStages;

    /** The callback in which this future was created; null if there is none. */
    private final RunningTask.@Nullable Call createdIn = CallbackScheduler.currentCallback();

    /** The waiting thread, then the completion handed to it; null if none waits. */
    private volatile @Nullable Object waiter;

    /** The future that an internal stage of this one completes; null if there is none. */
    private volatile @Nullable HandoffFuture<?> dependent;

    /** Whether the stage that unparks the waiter on completion is registered. Only the waiter uses it. */
    private boolean wakeUpRegistered;

    /**
     * A future that is not complete.
     *
     * @param internalStages how many stages are added before the application gets it
     */
    public HandoffFuture(int internalStages) {
        this.internalStages = internalStages;
    }

    /** A future for one stage of the source to complete. Cancelling it cancels the source. */
    public static <U> CompletableFuture<U> dependentOn(CompletionStage<?> stage) {
        CompletableFuture<?> source = stage.toCompletableFuture();
        // Other classes of futures have their own way of waiting.
        CompletableFuture<U> result =
                source instanceof HandoffFuture ? new HandoffFuture<>(1) : source.newIncompleteFuture();
        link(source, result);
        Futures.propagateCancellation(result, source);
        return result;
    }

    /** Lets the thread that waits for the result also complete the source, one stage of which completes the result. */
    public static void link(CompletionStage<?> source, CompletionStage<?> result) {
        if (source instanceof HandoffFuture<?> first && result instanceof HandoffFuture<?> second) {
            first.dependent = second;
            second.dependOn(first);
        }
    }

    /** Makes this the future of a call, for which {@link #queue} may be called. Before the application gets it. */
    public final void beginCall() {
        source = new QueuedCompletion();
    }

    /** Whether it was created in a callback that is still in progress, and so may wait for it. */
    public final boolean isNested() {
        return createdIn != null && createdIn.isInProgress();
    }

    /** The task that runs a completion, unless a thread that waits for this future or a derived one has run it. */
    public final Runnable queue(Runnable completion) {
        QueuedCompletion call = Objects.requireNonNull(source);
        call.set(completion);
        return call;
    }

    /** Hands a completion to the waiting thread; false if none waits, or stages of the application would run on it. */
    public final boolean tryHandOff(Runnable completion) {
        // One more stage wakes the thread, or completes the dependent future.
        if (getNumberOfDependents() > internalStages + 1) {
            return false;
        }
        Object current = waiter;
        if (current instanceof Thread thread && WAITER.compareAndSet(this, current, completion)) {
            LockSupport.unpark(thread);
            return true;
        }
        HandoffFuture<?> next = dependent;
        return next != null && next.tryHandOff(completion);
    }

    /**
     * Waits for a completion and runs it. Returns without one on timeout or interrupt. A second waiter waits in the
     * usual way, and so do fork-join workers, so that their pool can compensate.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // it only wakes this thread
    @Override
    void awaitOnce(long nanos) {
        Thread self = Thread.currentThread();
        if (self instanceof ForkJoinWorkerThread || !WAITER.compareAndSet(this, null, self)) {
            super.awaitOnce(nanos);
            return;
        }
        if (!wakeUpRegistered) {
            wakeUpRegistered = true;
            whenComplete((value, failure) -> {
                if (waiter instanceof Thread thread) {
                    LockSupport.unpark(thread);
                }
            });
        }
        long startNanos = System.nanoTime();
        while (waiter == self && !isDone() && !self.isInterrupted()) {
            long remaining = nanos - (System.nanoTime() - startNanos);
            if (remaining <= 0) {
                break;
            }
            LockSupport.parkNanos(this, remaining);
        }
        if (!WAITER.compareAndSet(this, self, null) && waiter instanceof Runnable completion) {
            waiter = null;
            completion.run();
        }
    }
}
