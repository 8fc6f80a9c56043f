package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.security.AuthStatus;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The settings and statistics of authentication.
 *
 * @param enabled whether peers prove an Ed25519 identity
 * @param trustMode what happens to a peer without a pin: {@code tofu} or {@code strict}
 * @param keySuccession how to treat a peer whose new key is signed by the pinned one: {@code accept} or {@code reject}
 * @param trustedPeers number of pins
 * @param attempts handshakes since the start
 * @param failures failed handshakes since the start by reason
 * @param handshakeMillis how long the last successful handshakes took
 * @param identity this node's Ed25519 key
 * @param certificate this node's TLS certificate
 */
record AuthDescriptor(
        boolean enabled,
        String trustMode,
        String keySuccession,
        int trustedPeers,
        Attempts attempts,
        Map<String, Long> failures,
        AuthStatus.Durations handshakeMillis,
        Identity identity,
        AuthStatus.Certificate certificate)
        implements OperationResponseBody {

    static AuthDescriptor of(AuthStatus status) {
        Map<String, Long> failures = new TreeMap<>();
        status.failures().forEach((reason, count) -> failures.put(reason.word(), count));
        return new AuthDescriptor(
                status.enabled(),
                NodeDescriptor.lowerCaseName(status.trustMode()),
                NodeDescriptor.lowerCaseName(status.keySuccession()),
                status.trustedPeers(),
                new Attempts(status.incoming(), status.outgoing()),
                failures,
                status.handshakes(),
                Identity.of(status.identity()),
                status.certificate());
    }

    /**
     * Handshakes by who dialled.
     *
     * @param incoming the peer dialled
     * @param outgoing this node dialled
     */
    public record Attempts(AuthStatus.Attempts incoming, AuthStatus.Attempts outgoing) {}

    /**
     * An Ed25519 key.
     *
     * @param fingerprint SHA-256 of the raw public key, lower-case hex
     * @param publicKey the raw public key in Base64, the form in which an operator pins it on other nodes
     * @param createdAt when it was created
     */
    public record Identity(String fingerprint, String publicKey, Instant createdAt) {

        private static Identity of(AuthStatus.Identity identity) {
            String raw = Base64.getEncoder().encodeToString(identity.publicKey().bytes());
            return new Identity(identity.publicKey().fingerprint(), raw, identity.createdAt());
        }
    }
}
