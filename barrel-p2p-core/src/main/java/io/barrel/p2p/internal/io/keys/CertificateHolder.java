package io.barrel.p2p.internal.io.keys;

import io.barrel.p2p.security.NodeCertificate;
import io.barrel.p2p.security.RotationResult;
import java.io.IOException;

/** Holds the certificate in use. Any thread may read; only one at a time may change it. */
sealed interface CertificateHolder permits FileCertificate, SourcedCertificate {

    /** The certificate in use. */
    NodeCertificate certificate();

    /**
     * Creates another certificate and uses it.
     *
     * @throws IllegalStateException if certificates are made elsewhere
     * @throws IOException if it could not be written; the present one stays in use
     */
    RotationResult rotate() throws IOException;

    /**
     * Goes back to the certificate that was replaced last.
     *
     * @throws IllegalStateException if there is none, or certificates are made elsewhere
     * @throws IOException if it could not be written; the present one stays in use
     */
    RotationResult rollback() throws IOException;
}
