package io.barrel.p2p.event;

import io.barrel.p2p.wire.NodeId;

/**
 * A member has withdrawn a service, and is alive.
 *
 * @param service the service
 * @param node the member
 */
public record ServiceUnregistered(String service, NodeId node) implements P2pEvent {

    @Override
    public String word() {
        return "service_unregistered";
    }

    @Override
    public NodeId subject() {
        return node;
    }

    @Override
    public String text() {
        return node + " no longer offers the service " + service;
    }
}
