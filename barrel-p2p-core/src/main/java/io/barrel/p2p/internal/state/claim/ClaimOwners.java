package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The subjects on which each node has a claim, and how many of them each of its incarnations made. On the loop. */
final class ClaimOwners {

    private final Map<NodeId, Map<String, Long>> incarnations = new HashMap<>();
    private final Map<NodeIncarnation, Integer> counts = new HashMap<>();

    /** Returns whether the node had no claim on that subject. */
    boolean put(NodeId node, String subject, long incarnation) {
        counts.merge(new NodeIncarnation(node, incarnation), 1, Integer::sum);
        Long former = incarnations.computeIfAbsent(node, key -> new HashMap<>()).put(subject, incarnation);
        if (former != null) {
            decrement(node, former);
        }
        return former == null;
    }

    void remove(NodeId node, String subject) {
        incarnations.computeIfPresent(node, (key, subjects) -> {
            Long former = subjects.remove(subject);
            if (former != null) {
                decrement(node, former);
            }
            return subjects.isEmpty() ? null : subjects;
        });
    }

    private void decrement(NodeId node, long incarnation) {
        counts.computeIfPresent(new NodeIncarnation(node, incarnation), (key, count) -> count == 1 ? null : count - 1);
    }

    Set<String> subjects(NodeId node) {
        return incarnations.getOrDefault(node, Map.of()).keySet();
    }

    /** Whether there still is a claim that a node made in that incarnation. */
    boolean hasClaim(NodeIncarnation owner) {
        return counts.containsKey(owner);
    }
}
