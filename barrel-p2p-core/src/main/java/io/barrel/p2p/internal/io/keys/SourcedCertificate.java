package io.barrel.p2p.internal.io.keys;

import io.barrel.p2p.security.CertificateSource;
import io.barrel.p2p.security.NodeCertificate;
import io.barrel.p2p.security.RotationResult;

/** A certificate that comes from a {@link CertificateSource}: it is renewed elsewhere, and not on this node's disk. */
final class SourcedCertificate implements CertificateHolder {

    private final CertificateSource source;
    private volatile NodeCertificate certificate;

    SourcedCertificate(CertificateSource source) {
        this.source = source;
        this.certificate = source.current();
    }

    @Override
    public NodeCertificate certificate() {
        return certificate;
    }

    void replace(NodeCertificate next) {
        certificate = next;
    }

    @Override
    public RotationResult rotate() {
        throw madeElsewhere();
    }

    @Override
    public RotationResult rollback() {
        throw madeElsewhere();
    }

    private IllegalStateException madeElsewhere() {
        return new IllegalStateException("The certificate comes from " + source.origin() + ": renew it there");
    }
}
