package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The eager and lazy push peers of Plumtree. Eager edges form the broadcast tree; lazy ones repair it. */
final class PushPeers {

    private final Map<NodeId, Boolean> eager = new LinkedHashMap<>();
    /** Made when they are asked for, and kept until the tree changes: every broadcast shows them, and few change it. */
    private @Nullable Edges edges;

    private record Edges(List<NodeId> eager, List<NodeId> lazy) {}

    /** Adds a neighbour, with an eager edge; false if it is one already. */
    boolean add(NodeId peer) {
        edges = null;
        return eager.putIfAbsent(peer, true) == null;
    }

    void remove(NodeId peer) {
        edges = null;
        eager.remove(peer);
    }

    boolean contains(NodeId peer) {
        return eager.containsKey(peer);
    }

    boolean isEager(NodeId peer) {
        return eager.getOrDefault(peer, false);
    }

    boolean isLazy(NodeId peer) {
        return !eager.getOrDefault(peer, true);
    }

    /** Does nothing if the peer is not a neighbour. */
    void makeEager(NodeId peer) {
        if (eager.replace(peer, false, true)) {
            edges = null;
        }
    }

    void makeAllEager() {
        edges = null;
        eager.replaceAll((peer, was) -> true);
    }

    boolean hasEager() {
        return eager.containsValue(true);
    }

    /** Whether the edge was eager; false if the peer is not a neighbour. */
    boolean makeLazy(NodeId peer) {
        boolean was = eager.replace(peer, true, false);
        if (was) {
            edges = null;
        }
        return was;
    }

    /** All neighbours, those known for longest first; not to be changed while iterating. */
    Set<NodeId> peers() {
        return eager.keySet();
    }

    List<NodeId> eager() {
        return edges().eager();
    }

    List<NodeId> lazy() {
        return edges().lazy();
    }

    private Edges edges() {
        Edges present = edges == null ? new Edges(of(true), of(false)) : edges;
        edges = present;
        return present;
    }

    private List<NodeId> of(boolean kind) {
        return eager.entrySet().stream()
                .filter(edge -> edge.getValue() == kind)
                .map(Map.Entry::getKey)
                .toList();
    }
}
