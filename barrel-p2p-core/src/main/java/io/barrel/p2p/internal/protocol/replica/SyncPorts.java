package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.wire.NodeId;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * What a durable replica uses of its node. On the loop.
 *
 * @param self the name of the node
 * @param wallMillis milliseconds since 1970; may step
 * @param memory the heap for values, which all durable replicas of the node share
 * @param maxTombstones how many removals this replica keeps at most
 * @param arrivalTimeoutMillis how long a node that gets no response waits before it relies on its own copy
 * @param hasNeighbours whether the overlay has an active peer, even one that does not know this replica
 * @param hasPeers whether the roster shows another member as alive or suspected
 * @param isBlocked whether the cluster keeps this starting node out, so that silence proves nothing
 * @param start decides whether the node may start without its cluster
 * @param isAlive whether the roster shows a member as alive
 * @param absent the members that may have missed removals
 * @param reconcileMillis how often the cluster is reconciled with the {@link SharedStore}; 0 if the node has none
 * @param pauses the pauses of the node
 */
public record SyncPorts(
        NodeId self,
        LongSupplier wallMillis,
        MemoryBudget memory,
        int maxTombstones,
        long arrivalTimeoutMillis,
        BooleanSupplier hasNeighbours,
        BooleanSupplier hasPeers,
        BooleanSupplier isBlocked,
        StartPort start,
        Predicate<NodeId> isAlive,
        AbsentMembers absent,
        long reconcileMillis,
        PauseDetector pauses) {

    /** The bound on the tombstones of each durable replica of a node. */
    public static final int MAX_TOMBSTONES = 1_000_000;
}
