package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.await;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.whileRunning;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.revocation.Revocation;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import io.barrel.p2p.wire.NodeId;
import java.util.Map;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** Adds the node's revocations to the endpoint, and the operation to revoke a node. */
@RegisterReflectionForBinding(RevocationsDescriptor.class)
final class RevocationContributor implements EndpointContributor {

    private final BarrelP2p node;
    private final OperationAudit audit;

    RevocationContributor(BarrelP2p node, OperationAudit audit) {
        this.node = node;
        this.audit = audit;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.section(
                "revocations",
                () -> whileRunning(
                        node, () -> RevocationsDescriptor.of(node.revocations().all())));
        endpoint.operation(
                "revocations/{node}", "revoke", call -> revoke(call.entry(), call.required("reason")), "reason");
    }

    private RevocationDescriptor revoke(String name, String reason) {
        return whileRunning(node, () -> {
            NodeId target = NodeId.of(name);
            if (node.node().filter(self -> self.self().node().equals(target)).isPresent()) {
                throw P2pOperationException.badRequest("own_node", "A node cannot revoke itself.");
            }
            Revocation revocation = await(node.revocations().revoke(target, reason));
            audit.record(
                    "P2P_NODE_REVOKED",
                    Map.of("node", name, "reason", reason, "keys", String.join(",", revocation.keys())));
            return RevocationDescriptor.of(revocation);
        });
    }
}
