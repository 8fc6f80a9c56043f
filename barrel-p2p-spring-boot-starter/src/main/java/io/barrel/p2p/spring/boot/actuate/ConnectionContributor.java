package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** Adds the open links to the endpoint. */
@RegisterReflectionForBinding(ConnectionsDescriptor.class)
final class ConnectionContributor implements EndpointContributor {

    private final BarrelP2p node;

    ConnectionContributor(BarrelP2p node) {
        this.node = node;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.line("connections", () -> node.connections().size());
        endpoint.section("connections", () -> ConnectionsDescriptor.of(node.connections()));
    }
}
