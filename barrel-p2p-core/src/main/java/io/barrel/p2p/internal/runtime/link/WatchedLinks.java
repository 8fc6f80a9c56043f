package io.barrel.p2p.internal.runtime.link;

import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.wire.NodeId;
import java.util.Set;
import java.util.function.Predicate;

/** Enables keep-alives on the links whose loss matters to the overlay, and on no others. On the loop. */
public final class WatchedLinks {

    private final LinkTable links;
    private Set<NodeId> watched = Set.of();

    /** None of these links is watched yet. */
    public WatchedLinks(LinkTable links) {
        this.links = links;
    }

    /** Whether the link to a node is watched, or would be. */
    public boolean contains(NodeId node) {
        return watched.contains(node);
    }

    /** Whether one of the watched nodes meets that condition. */
    public boolean any(Predicate<NodeId> condition) {
        return watched.stream().anyMatch(condition);
    }

    /** A node is linked. */
    public void linked(NodeId node) {
        links.watch(node, watched.contains(node));
    }

    /** Watches the links to these nodes from now on, and no others. */
    public void set(Set<NodeId> nodes) {
        if (nodes.equals(watched)) {
            return;
        }
        watched.stream().filter(node -> !nodes.contains(node)).forEach(node -> links.watch(node, false));
        nodes.forEach(node -> links.watch(node, true));
        watched = nodes;
    }
}
