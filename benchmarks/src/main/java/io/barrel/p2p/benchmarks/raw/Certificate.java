package io.barrel.p2p.benchmarks.raw;

import io.barrel.p2p.security.NodeCertificate;
import io.barrel.p2p.wire.NodeId;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/** A new self-signed P-256 certificate and its key, as a node has. */
public record Certificate(PrivateKey key, X509Certificate x509) {

    private static final NodeId OWNER = NodeId.of("raw@benchmarks");
    private static final Duration VALIDITY = Duration.ofDays(1);

    /** Creates a certificate that is valid today. */
    public static Certificate fresh() {
        NodeCertificate made = NodeCertificate.generate(OWNER, Instant.now(), VALIDITY, new SecureRandom());
        return new Certificate(made.privateKey(), made.x509());
    }
}
