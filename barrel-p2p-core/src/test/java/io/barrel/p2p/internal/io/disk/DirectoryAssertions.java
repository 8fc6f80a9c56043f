package io.barrel.p2p.internal.io.disk;

import static io.barrel.testsupport.FileModes.assertMode;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What is true of every directory of secrets at every moment, and after every recovery. */
public final class DirectoryAssertions {

    private DirectoryAssertions() {}

    public static List<Path> tree(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.toList();
        }
    }

    public static void assertNothingIsOpenToOthers(Path directory) throws IOException {
        for (Path path : tree(directory)) {
            assertMode(path, Files.isDirectory(path) ? "rwx------" : "rw-------");
        }
    }

    public static void assertNothingIsLeftOver(Path directory) throws IOException {
        assertThat(tree(directory))
                .allSatisfy(path -> assertThat(path.getFileName().toString())
                        .doesNotEndWith(".tmp")
                        .doesNotEndWith(".next")
                        .doesNotEndWith(".journal"));
    }
}
