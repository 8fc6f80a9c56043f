package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.internal.base.framing.NodeRegistration;
import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.wire.NodeId;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The local side of a handshake: configuration, trust store, and the node's current identity and session. */
record LocalAuthContext(
        AuthConfig config,
        CookieOnlyNodes cookieOnlyNodes,
        CookieKeyring cookies,
        NodeId self,
        NodeIdentity identity,
        Session session,
        Function<NodeId, @Nullable NodeRegistration> registration,
        TrustStore trust,
        RevocationCheck revoked,
        SecureRandom random) {

    PublicKey publicKey() {
        return identity.publicKey();
    }

    /** Whether this node asks that peer for no Ed25519 signature and gives it none. */
    boolean waives(NodeId peer) {
        return !config.enabled() || cookieOnlyNodes.match(peer);
    }

    /**
     * Whether it is certain, before the peer has identified itself, that this node will not waive.
     *
     * @param expected who was dialled by name, null if unknown
     */
    boolean neverWaives(@Nullable NodeId expected) {
        return config.enabled()
                && (config.cookieOnlyNodes().isEmpty() || (expected != null && !cookieOnlyNodes.match(expected)));
    }

    /** The first messages of this node, with the challenge if it can be sent already. */
    AuthMessage[] initialMessages(AuthMessage.@Nullable Challenge challenge) {
        List<AuthMessage> messages = new ArrayList<>();
        messages.add(new AuthMessage.Hello(self, publicKey()));
        if (!identity.succession().isEmpty()) {
            messages.add(new AuthMessage.Succession(identity.succession()));
        }
        if (challenge != null) {
            messages.add(challenge);
        }
        return messages.toArray(AuthMessage[]::new);
    }

    byte[] nonce() {
        byte[] nonce = new byte[AuthMessage.NONCE_LENGTH];
        random.nextBytes(nonce);
        return nonce;
    }
}
