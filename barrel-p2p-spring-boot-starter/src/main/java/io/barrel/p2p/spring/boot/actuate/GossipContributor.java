package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** Adds the state of broadcasts to the endpoint. */
@RegisterReflectionForBinding(GossipDescriptor.class)
final class GossipContributor implements EndpointContributor {

    private final BarrelP2p node;

    GossipContributor(BarrelP2p node) {
        this.node = node;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.section("gossip", () -> GossipDescriptor.of(node.gossip().status()));
    }
}
