package io.barrel.p2p.internal.io.link;

import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Breaks the tie between two links to the same process, which arise when two nodes dial each other simultaneously.
 * Both ends see both, in any order, and must keep the same one.
 */
final class LinkTieBreaker {

    private final NodeId self;

    LinkTieBreaker(NodeId self) {
        this.self = self;
    }

    /**
     * Whether a new link takes the place of the current one: if its dial names the current link, else if it was dialled
     * by the node with the smaller name, or later by the same node.
     *
     * @param dial the dial that the new link came from; null if the peer dialled
     */
    boolean replaces(Link next, @Nullable DialRequest dial, Link current) {
        long named = dial == null ? next.session().replaces() : dial.replaces();
        return named == current.id() || dialler(next).compareTo(dialler(current)) <= 0;
    }

    private NodeId dialler(Link link) {
        return link.dialled() ? self : link.peer();
    }
}
