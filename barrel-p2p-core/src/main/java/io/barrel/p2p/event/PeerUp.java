package io.barrel.p2p.event;

import io.barrel.p2p.wire.NodeId;

/**
 * A peer became a neighbour, which means that it entered the active view: an authenticated link to it is up and both
 * sides agreed on the edge.
 *
 * @param node the peer
 */
public record PeerUp(NodeId node) implements P2pEvent {

    @Override
    public String word() {
        return "peer_up";
    }

    @Override
    public NodeId subject() {
        return node;
    }

    @Override
    public String text() {
        return node + " is now a neighbour";
    }
}
