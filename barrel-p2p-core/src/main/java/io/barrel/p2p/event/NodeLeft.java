package io.barrel.p2p.event;

/** This node left the cluster on request. It joins again only on request or after a restart. */
public record NodeLeft() implements P2pEvent {

    @Override
    public String word() {
        return "node_left";
    }

    @Override
    public String text() {
        return "Left the cluster";
    }
}
