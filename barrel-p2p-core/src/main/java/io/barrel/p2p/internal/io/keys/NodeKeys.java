package io.barrel.p2p.internal.io.keys;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.error.NodeStartException.Kind;
import io.barrel.p2p.event.KeyRotated;
import io.barrel.p2p.internal.base.error.FileProblem;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.protocol.handshake.NodeIdentity;
import io.barrel.p2p.security.CertificateSource;
import io.barrel.p2p.security.KeyRotation;
import io.barrel.p2p.security.NodeCertificate;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.security.RotationResult;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys of a node on disk: its identity and its TLS certificate, each a pair of files in a directory of its own. Any
 * thread may read the volatile keys, which never blocks. Rotations block on the disk, on an application thread or the
 * {@code -disk} thread, and hold its monitor. The caller of {@link #open} must hold the lock of the data directory.
 */
public final class NodeKeys implements KeyRotation {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.security.NodeKeys");

    private final IdentityKeys identity;
    private final FileCertificate disk;
    private final @Nullable CertificateSource source;
    private final NodeId node;
    private volatile NodeCertificate certificate;
    private volatile Consumer<KeyRotated> listener = rotated -> {};

    private NodeKeys(IdentityKeys identity, FileCertificate disk, @Nullable CertificateSource source, NodeId node) {
        this.identity = identity;
        this.disk = disk;
        this.source = source;
        this.certificate = source == null ? disk.load() : source.current();
        this.node = node;
    }

    /**
     * Finishes an interrupted rotation, then loads both key pairs, and creates those that are missing.
     *
     * @param keyDir where the identity is
     * @param certDir where the certificate is, another directory
     * @param source where the certificate comes from instead; null for that directory
     * @param naming the node's name, which may depend on its identity; the subject of a new certificate
     * @param clock dates new certificates and backups
     * @param random makes new keys
     * @param files reads and writes
     * @throws NodeStartException if a pair is damaged, incomplete, mixed up, open to others or cannot be written
     * @throws InvalidConfigurationException if both directories are the same
     */
    public static NodeKeys open(
            Path keyDir,
            Path certDir,
            @Nullable CertificateSource source,
            Function<PublicKey, NodeId> naming,
            Clock clock,
            SecureRandom random,
            SecureFiles files) {
        files.openDirectory(keyDir);
        KeyPairFiles certificateFiles = FileCertificate.files(files, certDir);
        if (source == null) {
            files.openDirectory(certDir);
            if (sameFile(keyDir, certDir)) {
                throw new InvalidConfigurationException(
                        "tls.cert-dir",
                        certDir,
                        "is also auth.key-dir, but both contain a node.key: set two different directories");
            }
            certificateFiles.recover();
        }
        IdentityKeys identity = new IdentityKeys(files, keyDir, clock, random);
        NodeId node = naming.apply(identity.identity().publicKey());
        FileCertificate disk = new FileCertificate(certificateFiles, node, clock, random);
        NodeKeys keys = new NodeKeys(identity, disk, source, node);
        keys.resignSuccession();
        return keys;
    }

    private static boolean sameFile(Path keyDir, Path certDir) {
        try {
            return Files.isSameFile(keyDir, certDir);
        } catch (IOException e) {
            throw new NodeStartException(
                    Kind.DIRECTORY_NOT_WRITABLE,
                    "The directories " + keyDir + " and " + certDir + " cannot be read: " + FileProblem.reason(e) + ".",
                    "Make them readable and writable for the user the node runs as.",
                    e);
        }
    }

    /** Sets what is called after each rotation or rollback, on its thread; for a certificate, without a lock held. */
    public void setListener(Consumer<KeyRotated> listener) {
        this.listener = listener;
    }

    /** The name that {@code naming} gave. */
    public NodeId node() {
        return node;
    }

    /** The identity in use. */
    public NodeIdentity identity() {
        return identity.identity();
    }

    /**
     * To be called when a clock that was ahead has been corrected: what was signed meanwhile is signed again, so that
     * peers that know an earlier key follow it. Blocks on the disk.
     *
     * @return whether there was anything to sign
     */
    public synchronized boolean resignSuccession() {
        try {
            return identity.resignSuccession(node);
        } catch (IOException | NodeStartException e) {
            log.atWarn()
                    .setCause(e)
                    .addKeyValue("node", node)
                    .log(
                            "The identity was rotated while the clock was ahead, and the rotation cannot be signed"
                                    + " again with the current time: pin the new key of {} on peers that know an"
                                    + " earlier one",
                            node);
            return false;
        }
    }

    /** When the file of the identity in use was written. */
    public Instant identityCreatedAt() {
        return identity.createdAt();
    }

    /** The certificate in use. */
    public NodeCertificate certificate() {
        return certificate;
    }

    /**
     * Uses a new certificate that came from its source.
     *
     * @throws IllegalStateException if the certificate comes from the disk
     */
    public synchronized void replaceCertificate(NodeCertificate next) {
        if (source == null) {
            throw new IllegalStateException("The certificate of " + node + " is on its disk: rotate it");
        }
        certificate = next;
        log.atInfo()
                .addKeyValue("node", node)
                .addKeyValue("fingerprint", next.fingerprint())
                .log("Loaded a new certificate from its source: its fingerprint is {}", next.fingerprint());
    }

    @Override
    public synchronized PublicKey prepareIdentity() {
        return identity.next().publicKey();
    }

    @Override
    public RotationResult rotateIdentity() {
        return change(KeyRotated.Kind.IDENTITY, false, () -> identity.succeed(node, identity.next()));
    }

    @Override
    public RotationResult rotateCertificate() {
        return change(KeyRotated.Kind.CERTIFICATE, false, () -> use(disk().generate()));
    }

    @Override
    public RotationResult rollbackIdentity() {
        return change(KeyRotated.Kind.IDENTITY, true, () -> identity.rollback(node));
    }

    /**
     * Rolls the identity back if an operator has copied a backup over its files. Only the running node can sign that
     * change for its peers, because the copy has overwritten the key that they have pinned. Blocks on the disk.
     *
     * @throws UncheckedIOException if the files hold a key that is in no backup, or cannot be written
     * @throws NodeStartException if they cannot be read
     */
    public synchronized void rollbackToCopiedIdentity() {
        identity.copiedKey().ifPresent(key -> rollbackIdentity());
    }

    @Override
    public RotationResult rollbackCertificate() {
        return change(KeyRotated.Kind.CERTIFICATE, true, () -> use(disk().replacedBy(certificate)));
    }

    private FileCertificate disk() {
        if (source != null) {
            throw new IllegalStateException("The certificate comes from " + source.origin() + ": renew it there");
        }
        return disk;
    }

    /** If it cannot be written, the present certificate stays in use. */
    private RotationResult use(NodeCertificate next) throws IOException {
        RotationResult result = disk.replace(certificate, next);
        certificate = next;
        return result;
    }

    private RotationResult change(KeyRotated.Kind kind, boolean rollback, Change change) {
        RotationResult result = apply(kind.name().toLowerCase(Locale.ROOT), rollback, change);
        listener.accept(new KeyRotated(kind, result.fingerprint(), rollback));
        return result;
    }

    private synchronized RotationResult apply(String subject, boolean rollback, Change change) {
        String failed = "The " + (rollback ? "rollback" : "rotation") + " of the " + subject + " failed: ";
        try {
            RotationResult result = change.run();
            log.atInfo()
                    .addKeyValue("node", node)
                    .addKeyValue("fingerprint", result.fingerprint())
                    .addKeyValue("backup", result.backupDir())
                    .log(
                            "{} the {}: its fingerprint is now {}",
                            rollback ? "Rolled back" : "Rotated",
                            subject,
                            result.fingerprint());
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(failed + e.getMessage(), e);
        } catch (NodeStartException e) {
            throw new UncheckedIOException(failed + e.getMessage() + " " + e.remedy(), new IOException(e));
        }
    }

    /** Replaces a pair of files. */
    private interface Change {
        RotationResult run() throws IOException;
    }
}
