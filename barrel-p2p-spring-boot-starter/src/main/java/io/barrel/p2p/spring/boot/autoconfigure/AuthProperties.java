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
 * @param enabled Whether peers must prove an Ed25519 identity; must be the same on both nodes.
 * @param trustMode What happens to a peer without a pinned key: tofu pins its key on first use, strict refuses the peer.
 * @param handshakeTimeout How long a whole handshake may take.
 * @param timestampWindow How far a peer's clock may differ from this node's.
 * @param keyDir Directory of the Ed25519 identity and the pins. By default keys below the data directory.
 * @param cookieOnlyNodes Nodes that need only the cookie, as name@host, where * may replace the name, the host or both.
 * @param maxPins Largest number of pinned keys.
 * @param keySuccession What happens to a peer whose new key is signed by the pinned one: accept pins the new key instead, reject refuses
 *     the peer. By default accept if trust-mode is tofu, reject if it is strict.
 * @param revokers Fingerprints of the keys whose revocations this node honours, in addition to its own.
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
            InvalidConfigurationException refused =
                    new InvalidConfigurationException("previous-cookies", "******", e.problem());
            refused.initCause(e);
            throw refused;
        }
    }
}
