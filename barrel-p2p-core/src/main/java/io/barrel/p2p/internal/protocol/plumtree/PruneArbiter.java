package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Decides whose broadcasts may prune edges. Where eager edges form a cycle, a node gets a duplicate, and one edge is
 * pruned. Concurrent broadcasts of different nodes could prune two edges of the cycle, and partition the tree.
 */
final class PruneArbiter {

    /** For how long after a broadcast of one node those of greater names prune no edges, in milliseconds. */
    static final long EXCLUSIVE_MILLIS = 2_000;

    /** Origins that publish in a random order need about the logarithm of their number. */
    private static final int MAX_RECENT = 64;

    /** The recent origins that no lesser one has followed, so in the order of both their names and their times. */
    private final Deque<Recent> recent = new ArrayDeque<>();

    private @Nullable NodeId holder;

    private record Recent(NodeId origin, long until) {}

    /**
     * Records a broadcast, and returns whether it may prune edges: among concurrent publishers, only the one with the
     * smallest name may, on all nodes.
     */
    boolean mayPrune(NodeId origin, long now) {
        while (!recent.isEmpty() && recent.getFirst().until() <= now) {
            recent.removeFirst();
        }
        while (!recent.isEmpty() && recent.getLast().origin().compareTo(origin) >= 0) {
            recent.removeLast();
        }
        boolean may = recent.isEmpty();
        if (recent.size() < MAX_RECENT) {
            recent.add(new Recent(origin, now + EXCLUSIVE_MILLIS));
        }
        if (may) {
            holder = origin;
        }
        return may;
    }

    /** Whether the last broadcast that was allowed to prune was of that origin. */
    boolean isHeldBy(NodeId origin) {
        return origin.equals(holder);
    }
}
