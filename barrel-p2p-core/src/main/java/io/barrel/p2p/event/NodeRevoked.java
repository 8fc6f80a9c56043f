package io.barrel.p2p.event;

import io.barrel.p2p.wire.NodeId;

/**
 * A node was revoked, and the revocation is in force on this node from now on. It may be this node itself: it then
 * keeps running, but nodes that apply the revocation refuse it.
 *
 * @param node the revoked node
 * @param issuer the node that revoked it
 * @param reason the reason that the issuer gave; one line without control characters
 */
public record NodeRevoked(NodeId node, NodeId issuer, String reason) implements P2pEvent {

    @Override
    public String word() {
        return "node_revoked";
    }

    @Override
    public NodeId subject() {
        return node;
    }

    @Override
    public String cause() {
        return reason;
    }

    @Override
    public String text() {
        return issuer + " revoked " + node;
    }
}
