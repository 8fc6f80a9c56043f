package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.state.claim.ClaimPort;
import io.barrel.p2p.wire.NodeId;

/** What {@link Locks} need from a running node. Any thread. */
public interface LockPort extends ClaimPort {

    /** The name of the node. */
    NodeId name();

    /** Whether it has left its cluster. */
    boolean hasLeft();

    /**
     * Runs a task on the loop. Tasks keep their order.
     *
     * @throws java.util.concurrent.RejectedExecutionException if the node has stopped
     */
    void onLoop(Runnable task);

    /** Whether a node that is no member may grant the locks that have no lease. */
    boolean defersWork();
}
