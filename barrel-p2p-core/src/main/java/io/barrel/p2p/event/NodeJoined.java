package io.barrel.p2p.event;

import io.barrel.p2p.wire.NodeId;

/**
 * This node joined a cluster: its active view was empty and now has a peer.
 *
 * @param contact the first peer
 */
public record NodeJoined(NodeId contact) implements P2pEvent {

    @Override
    public String word() {
        return "node_joined";
    }

    @Override
    public NodeId subject() {
        return contact;
    }

    @Override
    public String text() {
        return "Joined the cluster through " + contact;
    }
}
