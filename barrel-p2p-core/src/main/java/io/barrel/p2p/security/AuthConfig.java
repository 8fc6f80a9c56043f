package io.barrel.p2p.security;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import io.barrel.p2p.internal.base.text.UserText;
import io.barrel.p2p.internal.protocol.handshake.CookieOnlyNodes;
import io.barrel.p2p.internal.protocol.handshake.Fingerprint;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How peers are authenticated. Created by {@link #builder()}.
 *
 * @param enabled whether peers prove an Ed25519 identity; both ends must agree
 * @param trustMode what happens to a peer without a pin
 * @param handshakeTimeout timeout of the whole handshake
 * @param timestampWindow how far a peer's wall clock may be off
 * @param cookieOnlyNodes patterns of peers admitted by the cookie alone; {@code *} may stand for a side of the name
 * @param maxPins the maximum number of pins in the trust store
 * @param revokers fingerprints of the keys whose revocations count on this node
 * @param cookie the shared secret of the cluster
 * @param keySuccession what happens to a peer whose key provably succeeds the pinned one
 * @param previousCookies secrets that {@code cookie} replaces, for as long as some nodes still have one of them; a peer
 *     may prove any of them. At most {@link #MAX_PREVIOUS_COOKIES}
 */
public record AuthConfig(
        boolean enabled,
        TrustMode trustMode,
        Duration handshakeTimeout,
        Duration timestampWindow,
        List<String> cookieOnlyNodes,
        int maxPins,
        List<String> revokers,
        Cookie cookie,
        KeySuccession keySuccession,
        List<Cookie> previousCookies) {

    /**
     * The maximum number of previous cookies. Each may cost another dial, and every peer that knows one of them is let
     * in.
     */
    public static final int MAX_PREVIOUS_COOKIES = 3;

    private static final Pattern FINGERPRINT_MARKS = Pattern.compile("^(?i:sha-?256:)|[:\\s]");

    /** The defaults, with the placeholder cookie. Settings that the Erlang original also has take its defaults. */
    public static final AuthConfig DEFAULT = builder().build();

    /**
     * Checks the bounds and refuses weak combinations.
     *
     * @throws InvalidConfigurationException naming the property, its value and the fix
     */
    public AuthConfig {
        cookieOnlyNodes = cookieOnlyNodes.stream().map(UserText::value).toList();
        revokers = revokers.stream().map(AuthConfig::fingerprint).toList();
        ConfigChecks.range("auth.handshake-timeout", handshakeTimeout, Duration.ofMillis(100), Duration.ofMinutes(5));
        ConfigChecks.range("auth.timestamp-window", timestampWindow, Duration.ofMillis(1), Duration.ofDays(1));
        if (maxPins < 1) {
            throw new InvalidConfigurationException("auth.max-pins", maxPins, "must be at least 1");
        }
        cookieOnlyNodes.forEach(CookieOnlyNodes::check);
        previousCookies = List.copyOf(previousCookies);
        if (previousCookies.size() > MAX_PREVIOUS_COOKIES) {
            throw new InvalidConfigurationException(
                    "previous-cookies",
                    "******",
                    "has " + previousCookies.size() + " cookies, and at most " + MAX_PREVIOUS_COOKIES
                            + " are accepted: remove those that no node uses any more");
        }
        if (cookie.isPlaceholder()) {
            requireOtherProtection(
                    enabled, cookieOnlyNodes, "cookie is still the default placeholder: set a secret cookie");
        }
        if (previousCookies.stream().anyMatch(Cookie::isPlaceholder)) {
            requireOtherProtection(
                    enabled, cookieOnlyNodes, "previous-cookies has the default placeholder: remove it from there");
        }
    }

    /** The well-known default cookie must not be all that a peer has to prove. */
    private static void requireOtherProtection(boolean enabled, List<String> cookieOnlyNodes, String flaw) {
        if (!enabled) {
            throw new InvalidConfigurationException(
                    "auth.enabled",
                    false,
                    "leaves the cookie as the only defence, and " + flaw + " or leave authentication on");
        }
        if (!cookieOnlyNodes.isEmpty()) {
            throw new InvalidConfigurationException(
                    "auth.cookie-only-nodes",
                    cookieOnlyNodes,
                    "lets peers in by the cookie alone, and " + flaw + " or remove the patterns");
        }
    }

    /** A builder that starts from the {@linkplain #DEFAULT defaults}. */
    public static Builder builder() {
        return new Builder();
    }

    /** Accepts a fingerprint as other tools show it too: in capitals, with colons or blanks. */
    private static String fingerprint(String revoker) {
        String digits = FINGERPRINT_MARKS
                .matcher(UserText.value(revoker))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
        if (!Fingerprint.isValid(digits)) {
            throw new InvalidConfigurationException(
                    "auth.revokers",
                    revoker,
                    "must be the fingerprint of a public key, 64 hex digits, as /actuator/p2p/auth shows it");
        }
        return digits;
    }

    /** Builds an {@link AuthConfig}. Not thread-safe. */
    public static final class Builder {

        private boolean enabled = true;
        private TrustMode trustMode = TrustMode.TOFU;
        private Duration handshakeTimeout = Duration.ofSeconds(10);
        private Duration timestampWindow = Duration.ofSeconds(30);
        private List<String> cookieOnlyNodes = List.of();
        private int maxPins = 65_536;
        private List<String> revokers = List.of();
        private Cookie cookie = Cookie.PLACEHOLDER;
        private @Nullable KeySuccession keySuccession;
        private List<Cookie> previousCookies = List.of();

        private Builder() {}

        /** Sets {@link AuthConfig#enabled}. */
        public Builder enabled(boolean enabled) {
            this.enabled = enabled;
            return this;
        }

        /** Sets {@link AuthConfig#trustMode}. */
        public Builder trustMode(TrustMode trustMode) {
            this.trustMode = trustMode;
            return this;
        }

        /** Sets {@link AuthConfig#handshakeTimeout}. */
        public Builder handshakeTimeout(Duration handshakeTimeout) {
            this.handshakeTimeout = handshakeTimeout;
            return this;
        }

        /** Sets {@link AuthConfig#timestampWindow}. */
        public Builder timestampWindow(Duration timestampWindow) {
            this.timestampWindow = timestampWindow;
            return this;
        }

        /** Sets {@link AuthConfig#cookieOnlyNodes}. */
        public Builder cookieOnlyNodes(List<String> cookieOnlyNodes) {
            this.cookieOnlyNodes = cookieOnlyNodes;
            return this;
        }

        /** Sets {@link AuthConfig#maxPins}. */
        public Builder maxPins(int maxPins) {
            this.maxPins = maxPins;
            return this;
        }

        /** Sets {@link AuthConfig#revokers}. */
        public Builder revokers(List<String> revokers) {
            this.revokers = revokers;
            return this;
        }

        /** Sets {@link AuthConfig#cookie}. */
        public Builder cookie(Cookie cookie) {
            this.cookie = cookie;
            return this;
        }

        /** Sets {@link AuthConfig#keySuccession}; null, the initial value, for the default of the trust mode. */
        public Builder keySuccession(@Nullable KeySuccession keySuccession) {
            this.keySuccession = keySuccession;
            return this;
        }

        /** Sets {@link AuthConfig#previousCookies}. */
        public Builder previousCookies(List<Cookie> previousCookies) {
            this.previousCookies = previousCookies;
            return this;
        }

        /**
         * Creates the configuration.
         *
         * @throws InvalidConfigurationException naming the property, its value and the fix
         */
        public AuthConfig build() {
            return new AuthConfig(
                    enabled,
                    trustMode,
                    handshakeTimeout,
                    timestampWindow,
                    cookieOnlyNodes,
                    maxPins,
                    revokers,
                    cookie,
                    keySuccession == null ? KeySuccession.defaultFor(trustMode) : keySuccession,
                    previousCookies);
        }
    }
}
