package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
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
    static Map<NodeId, Claim> of(ClaimGroup group) {
        Map<NodeId, Claim> candidates = new TreeMap<>(group.present());
        candidates.values().removeIf(claim -> !claim.eligible());
        return candidates;
    }

    /** Whether no other participant is present, so that none can contradict a claim of this node. */
    static boolean isAlone(ClaimGroup group, NodeId self) {
        return group.present().keySet().stream().allMatch(self::equals);
    }

    /** As {@link GroupView#isHandedOverByAll}. */
    static boolean haveAllHandedOver(ClaimGroup group) {
        for (Claim claim : group.present().values()) {
            if (claim.eligible() || claim.handOvers().isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Another participant that does the work without a lease; null if there is none. */
    static @Nullable NodeId withoutLease(ClaimGroup group, NodeId self) {
        return group.present().entrySet().stream()
                .filter(entry ->
                        !entry.getValue().exclusive() && !entry.getKey().equals(self))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    /** How many participants are not suspected, this node included. */
    static long unsuspected(ClaimGroup group, NodeId self, Function<NodeId, @Nullable MemberLiveness> roster) {
        Set<NodeId> nodes = new HashSet<>(group.present().keySet());
        nodes.add(self);
        return nodes.stream()
                .filter(node -> {
                    MemberLiveness liveness = roster.apply(node);
                    return liveness != null && !liveness.suspected();
                })
                .count();
    }
}
