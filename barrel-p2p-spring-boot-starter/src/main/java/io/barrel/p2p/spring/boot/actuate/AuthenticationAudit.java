package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.event.AuthenticationFailed;
import io.barrel.p2p.event.PeerKeySucceeded;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.context.event.EventListener;

/** Publishes audit events of failed authentications and of new keys of peers. */
final class AuthenticationAudit {

    private final OperationAudit audit;

    AuthenticationAudit(OperationAudit audit) {
        this.audit = audit;
    }

    /** The principal is the name that the peer claimed or was dialled by. */
    @EventListener
    void onAuthenticationFailed(AuthenticationFailed event) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("address", event.address().toString());
        data.put("incoming", event.incoming());
        data.put("reason", event.reason().word());
        audit.record(event.node() == null ? null : event.node().value(), "P2P_AUTHENTICATION_FAILED", data);
    }

    /** The principal is the peer. */
    @EventListener
    void onPeerKeySucceeded(PeerKeySucceeded event) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("oldFingerprint", event.oldFingerprint());
        data.put("fingerprint", event.fingerprint());
        audit.record(event.node().value(), "P2P_PEER_KEY_SUCCEEDED", data);
    }
}
