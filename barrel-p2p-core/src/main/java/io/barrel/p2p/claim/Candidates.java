package io.barrel.p2p.claim;

import io.barrel.p2p.replica.Standing;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Queries over the participants of a group. On the loop. */
final class Candidates {

    private Candidates() {}

    /** The claims of the participants that may take seats, in a new map. */
    static Map<NodeId, Claim> of(Group known) {
        Map<NodeId, Claim> candidates = new TreeMap<>(known.present());
        candidates.values().removeIf(claim -> !claim.eligible());
        return candidates;
    }

    /** Whether no other participant is present, so that none can contradict a claim of this node. */
    static boolean isAlone(Group known, NodeId self) {
        return known.present().keySet().stream().allMatch(self::equals);
    }

    /** How many participants are not suspected, this node included. */
    static long unsuspected(Group known, NodeId self, Function<NodeId, @Nullable Standing> roster) {
        Set<NodeId> there = new HashSet<>(known.present().keySet());
        there.add(self);
        return there.stream()
                .filter(node -> {
                    Standing standing = roster.apply(node);
                    return standing != null && !standing.suspected();
                })
                .count();
    }
}
