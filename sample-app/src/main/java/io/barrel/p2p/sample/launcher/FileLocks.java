package io.barrel.p2p.sample.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

/** File locks with which processes that share a directory claim numbers and ports, even if they start together. */
final class FileLocks {

    /** The locks of this process, until it ends. Kept here because the garbage collector would close their channels. */
    private static final List<FileLock> HELD = new CopyOnWriteArrayList<>();

    private FileLocks() {}

    /** Locks a file of the directory, which is created if needed. Returns null if another process has locked it. */
    static @Nullable FileLock hold(Path directory, String file) {
        try {
            Files.createDirectories(directory);
            FileLock lock = tryLock(directory.resolve(file));
            if (lock != null) {
                HELD.add(lock);
            }
            return lock;
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    /** Runs work in the directory while no other process does. */
    static void alone(Path directory, Runnable work) {
        Path file = directory.resolve("start.lock");
        try {
            Files.createDirectories(directory);
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = channel.lock()) {
                Assert.state(lock.isValid(), "not locked");
                work.run();
            }
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    private static UncheckedIOException unusable(Path directory, IOException cause) {
        return new UncheckedIOException("Cannot use sample.directory=" + directory.toAbsolutePath(), cause);
    }

    private static @Nullable FileLock tryLock(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = null;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException heldByThisProcess) {
            return null;
        } finally {
            if (lock == null) {
                channel.close();
            }
        }
        return lock;
    }

    /** Releases all locks of this process. Until then, Windows may refuse to delete their directory. */
    static void releaseAll() {
        HELD.forEach(FileLocks::release);
    }

    /** Releases a lock. */
    static void release(FileLock lock) {
        HELD.remove(lock);
        try {
            lock.acquiredBy().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
