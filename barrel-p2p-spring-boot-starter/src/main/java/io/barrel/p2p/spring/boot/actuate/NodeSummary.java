package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;

/** Summary of the node: the node itself, a line per capability, and the access that the endpoint allows. Any thread. */
final class NodeSummary {

    private final BarrelP2p node;
    private final EndpointOperations operations;
    private final Access access;

    /**
     * Creates the summary of a node.
     *
     * @param access the access that the endpoint allows
     */
    NodeSummary(BarrelP2p node, EndpointOperations operations, Access access) {
        this.node = node;
        this.operations = operations;
        this.access = access;
    }

    Map<String, Object> summary() {
        return summary(access);
    }

    /** As {@link #summary()}, but with the access of one caller. */
    Map<String, Object> summary(OperatorRoles operators, SecurityContext caller) {
        return summary(operators.access(access, caller));
    }

    private Map<String, Object> summary(Access allowed) {
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("node", NodeDescriptor.of(node.node()));
        node.failure().ifPresent(failure -> summary.put("failure", NodeFailureDescriptor.of(failure)));
        summary.putAll(operations.summary());
        summary.put("access", NodeDescriptor.lowerCaseName(allowed));
        return OperationResponseBody.of(summary);
    }
}
