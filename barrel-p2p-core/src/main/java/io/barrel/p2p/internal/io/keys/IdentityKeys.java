package io.barrel.p2p.internal.io.keys;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.error.NodeStartException.Kind;
import io.barrel.p2p.internal.base.error.FileProblem;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.io.keys.KeyPairFiles.Pair;
import io.barrel.p2p.internal.protocol.handshake.NodeIdentity;
import io.barrel.p2p.internal.protocol.handshake.SuccessionChain;
import io.barrel.p2p.internal.protocol.handshake.SuccessionLink;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.security.RotationResult;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a node on disk: {@code node.key} and {@code node.pub}, 32 raw bytes each (RFC 8032), and
 * {@code succession}. Any thread may read the volatile identity. Changes block on the disk, and the monitor of
 * {@link NodeKeys} guards them.
 *
 * <p>A change writes the new link of the succession first, then the pair: a link to a key that was never used is
 * harmless, because {@link SuccessionChain#endingAt} leaves it out, but a key without its link would be unknown to
 * peers.
 */
final class IdentityKeys {

    private static final int MAX_FILE = 1024;

    private final KeyPairFiles files;
    private final SuccessionFile successionFile;
    private final Clock clock;
    private final SecureRandom random;
    private volatile Current current;

    /** Never on the disk before it is in use: a copy of the directory must not reveal the key that replaces it. */
    private @Nullable NodeIdentity prepared;

    /** An identity and when its file was written, published together. */
    private record Current(NodeIdentity identity, Instant createdAt) {}

    /** Finishes an interrupted rotation, then loads the pair or creates one. */
    IdentityKeys(SecureFiles secureFiles, Path directory, Clock clock, SecureRandom random) {
        this.files = new KeyPairFiles(secureFiles, directory, "node.key", "node.pub", MAX_FILE);
        this.clock = clock;
        this.random = random;
        files.recover();
        this.successionFile = new SuccessionFile(secureFiles, directory);
        NodeIdentity loaded = parse(files.loadOrCreate("identity", () -> pair(NodeIdentity.generate(random))));
        SuccessionChain succession = successionFile.read().endingAt(loaded.publicKey());
        this.current = new Current(loaded.after(succession), writtenAt(files.privateFile()));
    }

    private NodeIdentity parse(Pair pair) {
        requireLength(files.privateFile(), "private", pair.privateBytes(), NodeIdentity.SEED_LENGTH);
        requireLength(files.publicFile(), "public", pair.publicBytes(), PublicKey.LENGTH);
        NodeIdentity loaded = NodeIdentity.ofSeed(pair.privateBytes());
        if (!Arrays.equals(loaded.publicKey().bytes(), pair.publicBytes())) {
            throw files.mismatch("public key");
        }
        return loaded;
    }

    private void requireLength(Path file, String kind, byte[] content, int length) {
        if (content.length != length) {
            throw files.damaged(
                    file, "a raw Ed25519 " + kind + " key has " + length + " bytes, it has " + content.length, null);
        }
    }

    private static Instant writtenAt(Path file) {
        try {
            return Files.getLastModifiedTime(file).toInstant();
        } catch (IOException e) {
            throw new NodeStartException(
                    Kind.UNREADABLE_FILE,
                    "The time of " + file + " cannot be read: " + FileProblem.reason(e) + ".",
                    "Make the file readable for the user the node runs as.",
                    e);
        }
    }

    private static Pair pair(NodeIdentity identity) {
        return new Pair(identity.seed(), identity.publicKey().bytes());
    }

    NodeIdentity identity() {
        return current.identity();
    }

    Instant createdAt() {
        return current.createdAt();
    }

    /**
     * Signs the links of the succession again that were issued while the clock was ahead, because peers do not follow a
     * link that is dated in the future.
     *
     * @return whether there were any
     * @throws NodeStartException if a backup cannot be read
     * @throws IOException if the backup of a key is gone, or the succession cannot be written
     */
    boolean resignSuccession(NodeId node) throws IOException {
        NodeIdentity active = identity();
        long now = clock.millis();
        // Links that are signed one after the other are a millisecond apart.
        long latest = now + SuccessionChain.MAX_LINKS;
        if (active.succession().links().stream().noneMatch(link -> link.issuedAtMillis() > latest)) {
            return false;
        }
        SuccessionChain redated = SuccessionChain.NONE;
        for (SuccessionLink link : active.succession().links()) {
            redated = redated.with(
                    link.issuedAtMillis() <= latest
                            ? link
                            : SuccessionLink.sign(
                                    node, identity(link.oldKey()), identity(link.newKey()), redated.issuedAt(now)));
        }
        successionFile.write(redated);
        current = new Current(active.after(redated), createdAt());
        return true;
    }

    /** The identity of that key: the current one, or one that was replaced. */
    private NodeIdentity identity(PublicKey key) throws IOException {
        if (identity().publicKey().equals(key)) {
            return identity();
        }
        return parse(files.newestBackup(pair -> Arrays.equals(pair.publicBytes(), key.bytes()))
                .orElseThrow(() -> new IOException("there is no backup of the key " + key.fingerprint())));
    }

    /** The identity to rotate to; the same until the present one is replaced. */
    NodeIdentity next() {
        prepared = Objects.requireNonNullElseGet(prepared, () -> NodeIdentity.generate(random));
        return prepared;
    }

    /** Returns to the backup that an operator has copied over the files, or else to the one that was replaced last. */
    RotationResult rollback(NodeId node) throws IOException {
        PublicKey copied = copiedKey().orElse(null);
        return succeed(node, copied != null ? identity(copied) : parse(files.replacedBy(pair(identity()))));
    }

    /** The public key on the disk, unless it is the one in use or is still being copied. */
    Optional<PublicKey> copiedKey() {
        return files.readPublic()
                .filter(bytes -> bytes.length == PublicKey.LENGTH)
                .map(PublicKey::of)
                .filter(key -> !key.equals(identity().publicKey()));
    }

    /** Changes to that identity, which the present one signs. */
    RotationResult succeed(NodeId node, NodeIdentity next) throws IOException {
        NodeIdentity old = identity();
        SuccessionChain chain = old.succession();
        SuccessionLink link = SuccessionLink.sign(
                node, old, next, chain.issuedAt(clock.instant().toEpochMilli()));
        NodeIdentity successor = next.after(chain.with(link));
        successionFile.write(successor.succession());
        Path backup = files.rotate(pair(old), pair(successor), clock.instant());
        current = new Current(successor, clock.instant());
        prepared = null;
        return new RotationResult(
                files.privateFile(),
                files.publicFile(),
                backup,
                next.publicKey().fingerprint(),
                false);
    }
}
