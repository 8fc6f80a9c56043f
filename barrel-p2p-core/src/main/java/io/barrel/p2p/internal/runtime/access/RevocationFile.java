package io.barrel.p2p.internal.runtime.access;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.error.NodeStartException.Kind;
import io.barrel.p2p.internal.io.disk.FormatVersion;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.state.revocation.RevocationFileCodec;
import io.barrel.p2p.internal.state.revocation.RevocationRegistry;
import io.barrel.p2p.wire.MalformedInputException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The file {@code revocations} of a node, replaced as a whole. A damaged one stops the start; otherwise a revoked peer
 * could be admitted. The {@code -disk} thread and application threads save it; its monitor guards the file and the
 * count of written changes.
 */
public final class RevocationFile {

    private final SecureFiles files;
    private final Path file;
    private long written;

    /** The file of that name in a directory, which must exist before anything is written. */
    public RevocationFile(SecureFiles files, Path directory) {
        this.files = files;
        this.file = directory.resolve("revocations");
    }

    /**
     * Loads the file into an empty registry.
     *
     * @throws NodeStartException {@code UNREADABLE_FILE} if it cannot be read, is damaged, or is of another cluster
     */
    public void load(RevocationRegistry registry) {
        files.read(file, RevocationFileCodec.MAX_BYTES).ifPresent(content -> load(content, registry));
    }

    private void load(byte[] content, RevocationRegistry registry) {
        String cluster = registry.cluster();
        try {
            cluster = RevocationFileCodec.cluster(
                    FormatVersion.requireSupported(file, content, RevocationFileCodec.FIRST_LINE));
            RevocationFileCodec.decode(content, registry);
        } catch (MalformedInputException e) {
            throw new NodeStartException(
                    Kind.UNREADABLE_FILE,
                    "The file " + file + " cannot be used: " + e.getMessage() + ".",
                    cluster.equals(registry.cluster())
                            ? "Restore it from a backup; or move it away: other nodes send the revocations of"
                                    + " revokers again, but those issued only on this node are lost."
                            : "Set cluster-name back. To change the cluster on purpose, start with a copy of the"
                                    + " directory without this file, and revoke those nodes again.",
                    e);
        }
    }

    /**
     * Writes the current content of a registry, unless it is unchanged. Durable on return; blocks.
     *
     * @throws IOException if it could not be written; the file has its old content, or the new one if only the wait for
     *     the disk failed
     */
    public synchronized void save(RevocationRegistry registry) throws IOException {
        long changes = registry.changes();
        if (changes != written) {
            files.write(file, RevocationFileCodec.encode(registry));
            written = changes;
        }
    }
}
