package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** Adds the services of all members to the endpoint. */
@RegisterReflectionForBinding(ServicesDescriptor.class)
final class ServiceContributor implements EndpointContributor {

    private final BarrelP2p node;

    ServiceContributor(BarrelP2p node) {
        this.node = node;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.line("services", () -> node.services().services().size());
        endpoint.section("services", () -> ServicesDescriptor.of(node.services()));
        endpoint.entries("services/{name}", "service", this::service);
    }

    private ServicesDescriptor.Service service(String name) {
        return ServicesDescriptor.find(node.services(), name)
                .orElseThrow(() -> P2pOperationException.notFound(
                        "unknown_service", "No live member offers '" + P2pOperationException.sanitize(name) + "'."));
    }
}
