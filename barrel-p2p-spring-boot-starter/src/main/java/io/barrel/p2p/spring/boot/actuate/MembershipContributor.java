package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.await;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.whileRunning;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.client.MembershipClient;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** Adds the views of the node, the overlay of the cluster, joining and leaving to the endpoint. */
@RegisterReflectionForBinding({ViewNames.class, ViewsDescriptor.class, OverlayDescriptor.class})
final class MembershipContributor implements EndpointContributor {

    private final BarrelP2p node;
    private final TopologyCollector collector;

    MembershipContributor(BarrelP2p node) {
        this.node = node;
        this.collector = new TopologyCollector(node);
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.line("views", () -> ViewNames.of(node.membership().views()));
        endpoint.section("views", () -> ViewsDescriptor.of(node.membership().views()));
        endpoint.section("overlay", () -> whileRunning(node, collector::overlay));
        endpoint.operation("membership/join", "join", call -> join(call.required("contact")), "contact");
        endpoint.operation("membership/leave", "leave", call -> leave());
    }

    private ViewsDescriptor join(String contact) {
        return whileRunning(
                node,
                () -> ViewsDescriptor.of(await(
                        node.membership() instanceof MembershipClient client
                                ? client.joinOnce(contact)
                                : node.membership().join(contact))));
    }

    private ViewsDescriptor leave() {
        return whileRunning(node, () -> ViewsDescriptor.of(await(node.leave())));
    }
}
