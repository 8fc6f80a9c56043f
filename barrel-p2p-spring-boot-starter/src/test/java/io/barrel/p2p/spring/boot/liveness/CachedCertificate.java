package io.barrel.p2p.spring.boot.liveness;

import io.barrel.p2p.security.CertificateSource;
import io.barrel.p2p.security.NodeCertificate;
import io.barrel.p2p.security.TlsConfig;
import io.barrel.p2p.test.internal.memory.VirtualTime;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.security.SecureRandom;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The TLS certificate of an address in all seeds, because creating certificates would take a fifth of a seed's time.
 */
final class CachedCertificate implements CertificateSource {

    private static final Map<PeerAddress, CachedCertificate> byAddress = new ConcurrentHashMap<>();

    private final NodeCertificate certificate = NodeCertificate.generate(
            NodeId.of("any@app"), VirtualTime.START, NodeCertificate.DEFAULT_VALIDITY, new SecureRandom());

    static TlsConfig of(PeerAddress address) {
        return TlsConfig.builder()
                .source(byAddress.computeIfAbsent(address, any -> new CachedCertificate()))
                .build();
    }

    @Override
    public NodeCertificate current() {
        return certificate;
    }

    @Override
    public Registration onChange(Consumer<NodeCertificate> listener) {
        return () -> {};
    }

    @Override
    public String origin() {
        return "the test";
    }
}
