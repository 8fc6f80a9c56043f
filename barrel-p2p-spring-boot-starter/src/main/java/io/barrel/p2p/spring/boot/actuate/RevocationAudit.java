package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.event.NodeRevoked;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.context.event.EventListener;

/** Publishes an audit event of each revocation that takes effect on this node. */
final class RevocationAudit {

    private final OperationAudit audit;

    RevocationAudit(OperationAudit audit) {
        this.audit = audit;
    }

    /** The principal is the node that issued the revocation. */
    @EventListener
    void onNodeRevoked(NodeRevoked event) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("node", event.node().value());
        data.put("reason", event.reason());
        audit.record(event.issuer().value(), "P2P_REVOCATION_IN_FORCE", data);
    }
}
