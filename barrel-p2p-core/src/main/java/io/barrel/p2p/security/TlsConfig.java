package io.barrel.p2p.security;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Where the node's TLS certificate comes from and when it is renewed (docs/reference/configuration.md). Created by
 * {@link #builder()}.
 *
 * @param autoRotateBefore how long before its expiry the node replaces its certificate, 1 h to 3,649 d; null for never
 * @param source where it comes from; null for the certificate directory
 */
public record TlsConfig(
        @Nullable Duration autoRotateBefore, @Nullable CertificateSource source) {

    /** A certificate in the directory, which only the operator rotates. */
    public static final TlsConfig DEFAULT = new TlsConfig(null, null);

    private static final String AUTO_ROTATE_BEFORE = "tls.auto-rotate-before";

    /** A certificate must be at least a day old before it is rotated. */
    private static final Duration MAX_ROTATE_BEFORE = NodeCertificate.DEFAULT_VALIDITY.minusDays(1);

    /**
     * Checks the bounds.
     *
     * @throws InvalidConfigurationException naming the property, its value and the range, or if both are set
     */
    public TlsConfig {
        if (autoRotateBefore != null) {
            ConfigChecks.range(AUTO_ROTATE_BEFORE, autoRotateBefore, Duration.ofHours(1), MAX_ROTATE_BEFORE);
            if (source != null) {
                throw new InvalidConfigurationException(
                        AUTO_ROTATE_BEFORE,
                        autoRotateBefore,
                        "is for certificates that the node creates, but this one comes from " + source.origin()
                                + ": remove one of the two settings");
            }
        }
    }

    /** A builder that starts from the {@linkplain #DEFAULT defaults}. */
    public static Builder builder() {
        return new Builder();
    }

    /** Builds a {@link TlsConfig}. Not thread-safe. */
    public static final class Builder {

        private @Nullable Duration autoRotateBefore = DEFAULT.autoRotateBefore;
        private @Nullable CertificateSource source = DEFAULT.source;

        private Builder() {}

        /** Sets {@link TlsConfig#autoRotateBefore}. */
        public Builder autoRotateBefore(@Nullable Duration autoRotateBefore) {
            this.autoRotateBefore = autoRotateBefore;
            return this;
        }

        /** Sets {@link TlsConfig#source}. */
        public Builder source(@Nullable CertificateSource source) {
            this.source = source;
            return this;
        }

        /**
         * Creates the configuration.
         *
         * @throws InvalidConfigurationException naming the property, its value and the fix
         */
        public TlsConfig build() {
            return new TlsConfig(autoRotateBefore, source);
        }
    }
}
