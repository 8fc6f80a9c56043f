package io.barrel.p2p.backup;

import io.barrel.p2p.internal.base.InternalApi;
import java.nio.file.Path;
import java.time.Instant;

/** A file beside the store: a backup, an export, or what the node has set aside. Immutable. */
public final class BackupFile {

    private final Path path;
    private final long bytes;
    private final Instant modified;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public BackupFile(Path path, long bytes, Instant modified) {
        this.path = path;
        this.bytes = bytes;
        this.modified = modified;
    }

    /** Where it is. */
    public Path path() {
        return path;
    }

    /** Its size. */
    public long bytes() {
        return bytes;
    }

    /** When it was last written. */
    public Instant modified() {
        return modified;
    }

    /** Its name, by which the methods of {@link Backups} identify it. */
    public String name() {
        return String.valueOf(path.getFileName());
    }

    @Override
    public String toString() {
        return name() + " (" + bytes + " bytes)";
    }
}
