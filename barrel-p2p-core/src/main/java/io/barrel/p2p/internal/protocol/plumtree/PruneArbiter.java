package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Decides whose broadcasts may prune edges. Where eager edges form a cycle, a node gets a duplicate, and one edge is
 * pruned. Concurrent broadcasts of different nodes could prune two edges of the cycle, and partition the tree.
 */
final class PruneArbiter {

    /** For how long after a broadcast of one node those of others prune no edges, in milliseconds. */
    static final long EXCLUSIVE_MILLIS = 2_000;

    private @Nullable NodeId node;
    private long until;

    /**
     * Records a broadcast, and returns whether it may prune edges: among concurrent publishers, only the one with the
     * smallest name may, on all nodes.
     */
    boolean mayPrune(NodeId origin, long now) {
        boolean may = node == null || now >= until || origin.compareTo(node) <= 0;
        if (may) {
            node = origin;
            until = now + EXCLUSIVE_MILLIS;
        }
        return may;
    }
}
