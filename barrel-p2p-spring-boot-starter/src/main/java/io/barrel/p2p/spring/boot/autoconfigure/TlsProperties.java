package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.security.TlsConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;

/**
 * The node's TLS certificate.
 *
 * @param certDir Directory for the TLS certificate. Defaults to "quic" in the data directory.
 * @param autoRotateBefore How long before expiry to renew the certificate. By default never.
 * @param sslBundle SSL bundle that replaces cert-dir. Updates apply immediately.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".tls")
public record TlsProperties(
        @Nullable String certDir,
        @Nullable Duration autoRotateBefore,
        @Nullable String sslBundle) {

    TlsConfig config(@Nullable SslBundles bundles) {
        return new TlsConfig(autoRotateBefore, sslBundle == null ? null : SslBundleSource.of(sslBundle, bundles));
    }
}
