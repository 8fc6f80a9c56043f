package io.barrel.p2p.internal.base.concurrent;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A future that the node gives to the application. The stages derived from it are of this class too. A callback that
 * waits for one tells its {@link CallbackScheduler}. Any thread.
 */
public class NodeFuture<T> extends CompletableFuture<T> {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.NodeFuture");

    /** A future that is not complete. */
    public NodeFuture() {}

    /** Completes this future as another one completes, and cancels that one if this is cancelled. Returns this. */
    public final NodeFuture<T> follow(CompletableFuture<T> source) {
        Futures.propagateCancellation(this, source);
        Futures.relay(source, this);
        return this;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new NodeFuture<>();
    }

    @Override
    public boolean complete(@Nullable T value) {
        return complete(value, null);
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        return complete(null, Objects.requireNonNull(failure));
    }

    /**
     * If a callback throws an exception whose {@code toString()} fails, Java 17 throws that failure here and skips the
     * other callbacks. Completing the future again runs them.
     */
    private boolean complete(@Nullable T value, @Nullable Throwable failure) {
        for (boolean again = false; ; again = true) {
            try {
                return (failure == null ? super.complete(value) : super.completeExceptionally(failure)) || again;
            } catch (Throwable e) {
                if (!isDone()) {
                    throw e;
                }
                log.atError()
                        .setCause(Throwables.printable(e))
                        .log("A callback threw an exception that cannot be printed, so its stage never completes");
            }
        }
    }

    /** {@code allOf}, and a stage of another source that is combined with this one, need this conversion. */
    @Override
    public CompletableFuture<T> toCompletableFuture() {
        Callback callback = callbackIfPending();
        if (callback != null) {
            callback.onConverted(this);
        }
        return this;
    }

    @Override
    public T join() {
        Callback waiting = beginWait();
        try {
            await(Long.MAX_VALUE);
            return super.join();
        } finally {
            endWait(waiting, true);
        }
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        Callback waiting = beginWait();
        try {
            await(Long.MAX_VALUE);
            return super.get();
        } finally {
            endWait(waiting, true);
        }
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        long startNanos = System.nanoTime();
        long nanos = unit.toNanos(timeout);
        Callback waiting = nanos > 0 ? beginWait() : null;
        try {
            await(nanos);
            return super.get(nanos - (System.nanoTime() - startNanos), TimeUnit.NANOSECONDS);
        } finally {
            endWait(waiting, true);
        }
    }

    /** Lets a subclass wait in its own way first, for at most that time. */
    void await(long nanos) {}

    /** Waits for this future by advancing the time of a simulation, whose only thread must not block afterwards. */
    protected final void awaitSimulated(Runnable advanceTime) {
        Callback callback = callbackIfPending();
        if (callback != null) {
            callback.worker.scheduler.limitNesting();
        }
        Callback waiting = beginWait();
        try {
            advanceTime.run();
        } finally {
            endWait(waiting, false);
        }
    }

    private @Nullable Callback callbackIfPending() {
        return isDone() ? null : Callback.current();
    }

    /** The callback that waits from now on; null if this thread is in none, or that waits already. */
    private @Nullable Callback beginWait() {
        Callback callback = callbackIfPending();
        return callback != null && callback.worker.scheduler.beginWait(callback) ? callback : null;
    }

    private static void endWait(@Nullable Callback callback, boolean mayBlock) {
        if (callback != null) {
            callback.worker.scheduler.endWait(callback, mayBlock);
        }
    }
}
