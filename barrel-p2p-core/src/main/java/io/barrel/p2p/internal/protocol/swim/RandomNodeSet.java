package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * A set of nodes from which a random one can be taken. A removed node stays in the list until it is drawn, or until
 * half of the list was removed. That needs no index, which would be the largest part of a large roster.
 */
final class RandomNodeSet {

    private final List<NodeId> nodes = new ArrayList<>();
    private final Set<NodeId> removed = new HashSet<>();

    /** Adds a node that is not in the set. */
    void add(NodeId node) {
        if (!removed.remove(node)) {
            nodes.add(node);
        }
    }

    /** Removes a node that is in the set. */
    void remove(NodeId node) {
        removed.add(node);
        if (2 * removed.size() > nodes.size()) {
            nodes.removeIf(removed::contains);
            removed.clear();
        }
    }

    boolean isEmpty() {
        return size() == 0;
    }

    int size() {
        return nodes.size() - removed.size();
    }

    /** Up to {@code max} nodes in the order of the list, from a random one on; some of them may have been removed. */
    Iterable<NodeId> scanFromRandom(RandomGenerator random, int max) {
        if (nodes.isEmpty()) {
            return List.of();
        }
        int begin = random.nextInt(nodes.size());
        return () -> IntStream.range(0, Math.min(max, nodes.size()))
                .mapToObj(index -> nodes.get((begin + index) % nodes.size()))
                .iterator();
    }

    /** A random node. The set must not be empty. */
    NodeId pickRandom(RandomGenerator random) {
        int index = random.nextInt(nodes.size());
        while (removed.remove(nodes.get(index))) {
            NodeId last = nodes.remove(nodes.size() - 1);
            if (index < nodes.size()) {
                nodes.set(index, last);
            }
            index = random.nextInt(nodes.size());
        }
        return nodes.get(index);
    }
}
