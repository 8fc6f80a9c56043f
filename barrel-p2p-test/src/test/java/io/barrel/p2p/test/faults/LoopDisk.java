package io.barrel.p2p.test.faults;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barrel.testsupport.Command;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A disk in a file, mounted on a directory, that can fail like a real one. Needs root. */
final class LoopDisk implements AutoCloseable {

    private static final long BYTES = 64 << 20;

    private final Path image;
    private final Path directory;
    private final String device;
    private boolean frozen;

    /** Makes the file and the directory, and mounts it there. Skips the test where that is not possible. */
    LoopDisk(Path image, Path directory) throws IOException {
        this.image = image;
        this.directory = directory;
        Command.assumeInstalled("mkfs.ext4");
        size(BYTES);
        Command.of("mkfs.ext4", "-q", "-F", "-m", "0", image.toString()).succeed();
        Files.createDirectories(directory);
        Command.Result mount = Command.of(
                        "mount", "-o", "loop,errors=remount-ro", image.toString(), directory.toString())
                .run();
        assumeTrue(mount.code() == 0, mount::output);
        this.device = Files.getFileStore(directory).name();
        if (!device.startsWith("/dev/loop")) {
            throw new IllegalStateException(directory + " is on " + device);
        }
    }

    private void size(long bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(bytes);
        }
    }

    /** Fills it to the last byte. */
    void fill() {
        for (int block = 1 << 20; block > 0; block /= 32) {
            try (OutputStream ballast = Files.newOutputStream(directory.resolve("ballast-" + block))) {
                while (true) {
                    ballast.write(new byte[block]);
                }
            } catch (IOException e) {
                // There is no capacity for another block.
            }
        }
    }

    /** Frees what {@link #fill} took. */
    void free() {
        for (int block = 1 << 20; block > 0; block /= 32) {
            try {
                Files.deleteIfExists(directory.resolve("ballast-" + block));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Lets no write end until {@link #thaw}. */
    void freeze() {
        requireMounted();
        Command.of("fsfreeze", "-f", directory.toString()).succeed();
        frozen = true;
    }

    void thaw() {
        Command.of("fsfreeze", "-u", directory.toString()).succeed();
        frozen = false;
    }

    /** Makes it read-only, as Linux does after an error in the file system. */
    void refuseWrites() {
        requireMounted();
        try {
            Files.writeString(
                    Path.of("/sys/fs/ext4", Path.of(device).getFileName().toString(), "trigger_fs_error"), "1");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Takes the device away: whatever is read or written from now on is an I/O error. */
    void pull() {
        requireMounted();
        try {
            size(4_096);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Command.of("losetup", "-c", device).succeed();
    }

    /** Another file system must not suffer if this one is gone. */
    private void requireMounted() {
        try {
            if (!Files.getFileStore(directory).name().equals(device)) {
                throw new IllegalStateException(directory + " is not on " + device + " any more");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Unmounts it; what was on it is gone with its file. */
    @Override
    public void close() {
        if (frozen) {
            thaw();
        }
        Command.of("umount", directory.toString()).succeed();
    }
}
