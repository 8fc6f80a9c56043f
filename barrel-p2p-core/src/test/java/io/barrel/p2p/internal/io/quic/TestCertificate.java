package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.security.SelfSigned;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;

/** A fresh self-signed P-256 certificate and its key. */
record TestCertificate(PrivateKey key, X509Certificate certificate) {

    static TestCertificate fresh() {
        SelfSigned made = SelfSigned.ec("secp256r1");
        return new TestCertificate(made.key(), made.x509());
    }
}
