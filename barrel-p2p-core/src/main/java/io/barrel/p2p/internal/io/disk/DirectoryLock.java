package io.barrel.p2p.internal.io.disk;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.error.NodeStartException.Kind;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * An exclusive lock on a data directory, held by one node of one process until closed, or until the process dies. The
 * threads that start and stop nodes use it; a concurrent set holds the directories that are locked in this JVM.
 */
final class DirectoryLock implements AutoCloseable {

    static final String FILE = "lock";

    // POSIX drops all locks of a process on a file as soon as it closes any descriptor of that file. So a second node
    // in this JVM must be refused before it opens the file, and a channel that found a lock of this JVM must stay open.
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();
    private static final Queue<FileChannel> KEPT_OPEN = new ConcurrentLinkedQueue<>();

    private final Path directory;
    private final FileChannel channel;

    /** Identifies the file that is locked; null where files have no key (Windows). */
    private final @Nullable Object fileKey;

    private DirectoryLock(Path directory, FileChannel channel) throws IOException {
        this.directory = directory;
        this.channel = channel;
        try {
            this.fileKey = fileKey();
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private @Nullable Object fileKey() throws IOException {
        return Files.readAttributes(directory.resolve(FILE), BasicFileAttributes.class)
                .fileKey();
    }

    /** Whether the locked file is certainly no longer at its path, so that the lock protects nothing. Any thread. */
    boolean isLost() {
        try {
            return !Objects.equals(fileKey, fileKey());
        } catch (IOException e) {
            // Any other failure also fails the next write, which reports it.
            return e instanceof NoSuchFileException;
        }
    }

    /**
     * Takes the lock.
     *
     * @param directory an existing directory
     * @throws NodeStartException if it is taken
     * @throws IOException if the lock file cannot be opened
     */
    static DirectoryLock take(Path directory) throws IOException {
        Path real = directory.toRealPath();
        if (!HELD.add(real)) {
            throw inUse(directory, "another node of this process", null);
        }
        boolean held = false;
        try {
            DirectoryLock lock = new DirectoryLock(real, locked(real));
            held = true;
            return lock;
        } finally {
            if (!held) {
                HELD.remove(real);
            }
        }
    }

    private static FileChannel locked(Path directory) throws IOException {
        FileChannel channel = FileChannel.open(
                directory.resolve(FILE),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS);
        try {
            if (channel.tryLock() != null) {
                return channel;
            }
        } catch (OverlappingFileLockException e) {
            // Held by another copy of this class, loaded by another class loader.
            KEPT_OPEN.add(channel);
            throw inUse(directory, "another node of this process", e);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        channel.close();
        throw inUse(directory, "another process", null);
    }

    private static NodeStartException inUse(Path directory, String holder, @Nullable Throwable cause) {
        return new NodeStartException(
                Kind.DATA_DIRECTORY_LOCKED,
                "The data directory " + directory + " is in use by " + holder + ".",
                "Stop the node that uses it, or give this one a directory of its own with barrel.p2p.data-dir.",
                cause);
    }

    @Override
    public void close() throws IOException {
        if (channel.isOpen()) {
            try {
                channel.close();
            } finally {
                HELD.remove(directory);
            }
        }
    }
}
