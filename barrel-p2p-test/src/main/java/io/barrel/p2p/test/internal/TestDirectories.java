package io.barrel.p2p.test.internal;

import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The data directories of a cluster: in memory if the platform supports that, because nodes wait for the disk with
 * every pin.
 */
public final class TestDirectories {

    private static final Path MEMORY = Path.of("/dev/shm");

    private final Path base;

    private TestDirectories(Path base) {
        this.base = base;
    }

    /** Creates the directory that holds the others. */
    public static TestDirectories create() {
        String prefix = "barrel-p2p-test";
        try {
            return new TestDirectories(
                    Files.isWritable(MEMORY)
                            ? Files.createTempDirectory(MEMORY, prefix)
                            : Files.createTempDirectory(prefix));
        } catch (IOException e) {
            throw new UncheckedIOException("No directory for the data of test nodes", e);
        }
    }

    /** The directory of a node, which the node creates. */
    public Path of(NodeId node) {
        return base.resolve(node.value());
    }

    /** Deletes what one node wrote, if it wrote anything. */
    public void delete(NodeId node) {
        delete(of(node));
    }

    /** Deletes everything. Does nothing the second time. */
    public void close() {
        delete(base);
    }

    private static void delete(Path directory) {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            List<Path> deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
            for (Path file : deepestFirst) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The data of test nodes could not be deleted", e);
        }
    }
}
