package io.barrel.p2p.internal.io.disk;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Distinguishes a full disk from other causes of a write failure. */
public final class FullDisk {

    /** What to do if a node cannot start because of it. */
    public static final String REMEDY = "Free some space, then start the node again.";

    /** With less free space than this, the disk counts as full, whatever the failure says. */
    private static final long MIN_FREE_BYTES = 1 << 20;

    private FullDisk() {}

    /**
     * Whether something could not be written because the disk is full.
     *
     * @param path the file or directory, which need not exist
     */
    public static boolean isCauseOf(Exception failure, Path path) {
        return String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).contains("no space left")
                || isFullAt(path);
    }

    /** What to do if a node cannot start because a write failed: {@code otherwise} if the disk has space. */
    static String remedy(Exception failure, Path path, String otherwise) {
        return isCauseOf(failure, path) ? REMEDY : otherwise;
    }

    private static boolean isFullAt(Path path) {
        Path existing = path.toAbsolutePath();
        while (existing != null && Files.notExists(existing)) {
            existing = existing.getParent();
        }
        try {
            FileStore disk = existing == null ? null : Files.getFileStore(existing);
            return disk != null && !disk.isReadOnly() && disk.getUsableSpace() < MIN_FREE_BYTES;
        } catch (IOException e) {
            return false;
        }
    }
}
