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
 * @param certDir Directory of the TLS certificate and its key. By default quic below the data directory.
 * @param autoRotateBefore How long before its certificate expires the node creates a new one, 1h to 3649d. By default it never does.
 * @param sslBundle SSL bundle with the certificate, used instead of the directory. Updates of the bundle take effect at once.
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
