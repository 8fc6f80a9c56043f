package io.barrel.p2p.internal.state.claim;

import com.dynatrace.hash4j.hashing.Hashing;
import io.barrel.p2p.internal.state.claim.ClaimOptions.Placement;
import io.barrel.p2p.wire.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the seats of a group to candidates, by priority or by rendezvous hashing. All nodes that know the same
 * candidates compute the same assignment. Immutable.
 */
final class SeatAssignment {

    private final Placement placement;
    private final Map<NodeId, Claim> candidates;
    private final NodeId[] nodes;
    private final long[] hashes;

    /** Chooses among those candidates. */
    SeatAssignment(String group, Placement placement, Map<NodeId, Claim> candidates) {
        this.placement = placement;
        this.candidates = candidates;
        this.nodes = candidates.keySet().toArray(new NodeId[0]);
        this.hashes = new long[nodes.length];
        for (int i = 0; i < nodes.length; i++) {
            byte[] name = (group + (char) 0 + nodes[i].value()).getBytes(StandardCharsets.UTF_8);
            hashes[i] = Hashing.xxh3_64().hashBytesToLong(name);
        }
    }

    /** Whether this was made for the same candidates. */
    boolean hasCandidates(Map<NodeId, Claim> others) {
        return candidates.keySet().equals(others.keySet());
    }

    /** The node that is to have a seat; null if there is no candidate. */
    @Nullable
    NodeId assignee(int seat) {
        return placement == Placement.FIRST ? first() : spread(seat);
    }

    private @Nullable NodeId first() {
        return candidates.entrySet().stream()
                .min(Comparator.<Map.Entry<NodeId, Claim>>comparingInt(
                                entry -> -entry.getValue().priority())
                        .thenComparingLong(entry -> entry.getValue().joined())
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    /**
     * Rendezvous hashing: the node with the greatest hash of seat and node. A joining node takes a few seats from each
     * other node, and a leaving one releases only its own.
     */
    private @Nullable NodeId spread(int seat) {
        NodeId winner = null;
        long greatest = 0;
        for (int i = 0; i < nodes.length; i++) {
            long hash = mix(hashes[i] + seat * 0x9E3779B97F4A7C15L);
            if (winner == null || hash > greatest) {
                winner = nodes[i];
                greatest = hash;
            }
        }
        return winner;
    }

    /** The last steps of SplitMix64: each bit of the result depends on all of the argument. */
    private static long mix(long value) {
        long mixed = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
