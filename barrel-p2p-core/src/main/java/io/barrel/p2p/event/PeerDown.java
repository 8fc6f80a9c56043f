package io.barrel.p2p.event;

import io.barrel.p2p.wire.NodeId;

/**
 * A peer is no longer a neighbour: it left the active view, and may still be a member of the cluster. Only
 * {@link DownReason#NODEDOWN} means that something failed.
 *
 * @param node the peer
 * @param reason why it left
 */
public record PeerDown(NodeId node, DownReason reason) implements P2pEvent {

    @Override
    public String word() {
        return "peer_down";
    }

    @Override
    public NodeId subject() {
        return node;
    }

    @Override
    public String cause() {
        return reason.word();
    }

    @Override
    public String text() {
        return node + " is no longer a neighbour";
    }
}
