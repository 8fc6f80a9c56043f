package io.barrel.p2p.security;

/**
 * Replaces a node's key pairs on disk, atomically: a crash at any point leaves the old or the new pair. The old pair is
 * kept under {@code backups/<UTC time>/} beside it. Calls block on the disk: never call them on the node's event loop.
 * One rotation runs at a time.
 */
public interface KeyRotation {

    /**
     * Generates the identity that {@link #rotateIdentity} will use, so that peers can be given its public key in
     * advance with {@link TrustStore#pinNext}. It is kept in memory only: further calls return the same key until the
     * identity changes or the node stops.
     */
    PublicKey prepareIdentity();

    /**
     * Changes to the prepared Ed25519 identity, or else to a new one, from the next handshake on; existing links stay.
     * The old key signs its successor: peers that have it as the next key, or {@code auth.key-succession=accept}, pin
     * it automatically; others refuse the node with {@code key_mismatch} until an operator pins it.
     *
     * @throws java.io.UncheckedIOException if a file could not be written; the old pair stays
     */
    RotationResult rotateIdentity();

    /**
     * Generates a new TLS certificate. New connections use it at once; existing links are replaced one after the other,
     * without losing a peer or a message.
     *
     * @throws IllegalStateException if the certificate comes from a {@link CertificateSource}: it is renewed there
     * @throws java.io.UncheckedIOException if a file could not be written; the old pair stays
     */
    RotationResult rotateCertificate();

    /**
     * Reverts to the identity that was replaced last; a second call returns to the current one. To peers this is a
     * rotation like any other, signed by the current key.
     *
     * @throws IllegalStateException if there is no backup of another one
     * @throws java.io.UncheckedIOException if the backup cannot be read or a file cannot be written; the current pair
     *     stays
     */
    RotationResult rollbackIdentity();

    /**
     * Reverts to the certificate that was replaced last.
     *
     * @throws IllegalStateException if there is no backup of another one
     * @throws java.io.UncheckedIOException if the backup cannot be read or a file cannot be written; the current pair
     *     stays
     */
    RotationResult rollbackCertificate();
}
