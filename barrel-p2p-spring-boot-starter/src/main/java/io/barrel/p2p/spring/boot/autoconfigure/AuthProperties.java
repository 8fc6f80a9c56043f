package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.security.KeySuccession;
import io.barrel.p2p.security.TrustMode;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How peers are authenticated.
 *
 * @param enabled Whether peers must prove an Ed25519 identity. Must match on all nodes.
 * @param trustMode Whether to pin an unknown peer's key on first use (tofu) or refuse the peer (strict).
 * @param handshakeTimeout Timeout of the whole handshake.
 * @param timestampWindow Maximum clock skew in a handshake.
 * @param keyDir Directory for identity and pins. Defaults to "keys" in the data directory.
 * @param cookieOnlyNodes Nodes that need only the cookie, as name@host; either part may be *.
 * @param maxPins Maximum number of pins.
 * @param keySuccession Whether to accept a new key signed by the pinned one. Defaults to accept with tofu, reject with
 *     strict.
 * @param revokers Fingerprints of other keys whose revocations this node honours.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".auth")
public record AuthProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("tofu") TrustMode trustMode,
        @DefaultValue("10s") Duration handshakeTimeout,
        @DefaultValue("30s") Duration timestampWindow,
        @Nullable String keyDir,
        @DefaultValue List<String> cookieOnlyNodes,
        @DefaultValue("65536") int maxPins,
        @DefaultValue List<String> revokers,
        @Nullable KeySuccession keySuccession) {

    /** Takes copies of the lists. */
    public AuthProperties {
        cookieOnlyNodes = List.copyOf(cookieOnlyNodes);
        revokers = List.copyOf(revokers);
    }

    AuthConfig config(String cookie, List<String> previousCookies) {
        return AuthConfig.builder()
                .enabled(enabled)
                .trustMode(trustMode)
                .handshakeTimeout(handshakeTimeout)
                .timestampWindow(timestampWindow)
                .cookieOnlyNodes(cookieOnlyNodes)
                .maxPins(maxPins)
                .revokers(revokers)
                .cookie(Cookie.of(cookie))
                .keySuccession(keySuccession)
                .previousCookies(previousCookies.stream()
                        .filter(text -> !text.isEmpty())
                        .map(AuthProperties::previousCookie)
                        .toList())
                .build();
    }

    private static Cookie previousCookie(String text) {
        try {
            return Cookie.of(text);
        } catch (InvalidConfigurationException e) {
            throw new InvalidConfigurationException("previous-cookies", "******", e.problem(), e);
        }
    }
}
