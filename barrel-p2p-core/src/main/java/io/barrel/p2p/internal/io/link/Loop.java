package io.barrel.p2p.internal.io.link;

import io.barrel.p2p.internal.base.concurrent.CallbackScheduler;
import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The one thread that owns a node's protocol state. Tasks run in the order they were given. */
public interface Loop extends Executor {

    /** Whether the caller runs on this loop. */
    boolean inLoop();

    /** Monotonic milliseconds; only differences mean something. */
    long now();

    /** As {@link #now}, in microseconds, if the loop has a clock for them. */
    default long nowMicros() {
        return TimeUnit.MILLISECONDS.toMicros(now());
    }

    /** The CPU time of its thread in nanoseconds; 0 if that is not measured. Costs a system call. Any thread. */
    default long cpuNanos() {
        return 0;
    }

    /** Runs a task on the loop after a delay in milliseconds, unless cancelled before. */
    Cancellable schedule(Runnable task, long delayMillis);

    /**
     * A future the application may wait for, also in a callback. On a loop with virtual time, waiting for it
     * advances the time.
     *
     * @param future completed because of this loop
     */
    default <T> CompletableFuture<T> awaitable(CompletableFuture<T> future) {
        return future instanceof NodeFuture ? future : new NodeFuture<T>().follow(future);
    }

    /** How many callbacks may block at once. Under virtual time they nest on one stack, so it must be fewer. */
    default int maxBlockedCallbacks() {
        return CallbackScheduler.MAX_BLOCKED;
    }

    /** Whether this thread may wait for the loop. Under virtual time, only the one that advances it may. */
    default boolean canWait() {
        return true;
    }

    /**
     * Reports a fatal internal error, after which the node must stop; see {@link TransportConfig#failed}. Any thread.
     * A simulated loop does nothing: only the test stops its nodes.
     */
    default void fail(Throwable cause) {}

    /** A scheduled task that can be cancelled. */
    interface Cancellable {

        /** Cancels the task; does nothing if it has run. */
        void cancel();
    }
}
