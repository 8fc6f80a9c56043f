package io.barrel.p2p.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.NodeRevoked;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;

class RevocationAuditTests {

    private final List<AuditEvent> events = new ArrayList<>();
    private final RevocationAudit audit = new RevocationAudit(
            new OperationAudit(event -> events.add(((AuditApplicationEvent) event).getAuditEvent())));

    @Test
    void revocationInForceIsAuditedUnderTheNameOfItsIssuer() {
        audit.onNodeRevoked(new NodeRevoked(MockNode.PASSIVE, MockNode.ACTIVE, "laptop stolen"));

        assertThat(events).extracting(AuditEvent::getPrincipal).containsExactly("orders@b");
        assertThat(events).extracting(AuditEvent::getType).containsExactly("P2P_REVOCATION_IN_FORCE");
        assertThat(events.get(0).getData()).hasToString("{node=orders@c, reason=laptop stolen}");
    }
}
