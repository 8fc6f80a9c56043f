package io.barrel.p2p.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.AuthenticationFailed;
import io.barrel.p2p.event.PeerKeySucceeded;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.wire.AuthFailure;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;

class AuthenticationAuditTests {

    private final List<AuditEvent> events = new ArrayList<>();
    private final AuthenticationAudit audit = new AuthenticationAudit(
            new OperationAudit(event -> events.add(((AuditApplicationEvent) event).getAuditEvent())));

    @Test
    void failedAuthenticationIsAuditedUnderTheNameOfThePeer() {
        audit.onAuthenticationFailed(
                new AuthenticationFailed(MockNode.ACTIVE, MockNode.address(2), true, AuthFailure.KEY_MISMATCH));
        audit.onAuthenticationFailed(
                new AuthenticationFailed(null, MockNode.address(3), false, AuthFailure.HANDSHAKE_TIMEOUT));

        assertThat(events).extracting(AuditEvent::getPrincipal).containsExactly("orders@b", "anonymous");
        assertThat(events).extracting(AuditEvent::getType).containsOnly("P2P_AUTHENTICATION_FAILED");
        assertThat(events.get(0).getData()).hasToString("{address=10.0.0.2:9100, incoming=true, reason=key_mismatch}");
    }

    @Test
    void aNewKeyOfAPeerIsAudited() {
        audit.onPeerKeySucceeded(new PeerKeySucceeded(MockNode.ACTIVE, "old", "new"));

        assertThat(events).extracting(AuditEvent::getPrincipal).containsExactly("orders@b");
        assertThat(events).extracting(AuditEvent::getType).containsExactly("P2P_PEER_KEY_SUCCEEDED");
        assertThat(events.get(0).getData()).hasToString("{oldFingerprint=old, fingerprint=new}");
    }
}
