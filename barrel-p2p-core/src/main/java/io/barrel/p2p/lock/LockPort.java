package io.barrel.p2p.lock;

import io.barrel.p2p.claim.ClaimPort;
import io.barrel.p2p.wire.NodeId;
import java.util.concurrent.CompletableFuture;

/** What {@link Locks} need from a running node. Any thread. */
public interface LockPort extends ClaimPort {

    /** The name of the node. */
    NodeId self();

    /** Whether it has left its cluster. */
    boolean hasLeft();

    /**
     * Runs a task on the loop after a delay in milliseconds. Tasks without a delay keep their order.
     *
     * @throws java.util.concurrent.RejectedExecutionException if the node has stopped
     */
    void onLoop(Runnable task, long delayMillis);

    /** The future for a thread that may wait for it: in virtual time, waiting lets the time pass. */
    <T> CompletableFuture<T> awaitable(CompletableFuture<T> future);
}
