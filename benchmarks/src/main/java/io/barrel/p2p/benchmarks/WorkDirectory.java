package io.barrel.p2p.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * A temporary directory that is deleted with all it contains when it is closed.
 *
 * @param path where it is
 */
public record WorkDirectory(Path path) implements AutoCloseable {

    /** Creates a directory. */
    public static WorkDirectory create() throws IOException {
        return new WorkDirectory(Files.createTempDirectory("barrel-p2p-bench"));
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> paths = Files.walk(path)) {
            paths.sorted(Comparator.reverseOrder()).forEach(file -> {
                try {
                    Files.delete(file);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }
}
