package io.barrel.p2p.internal.io.disk;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the files of a node out of git, because an application may run in its own source tree: each directory of the
 * node gets a {@code .gitignore} that excludes all of it, unless it has one or holds other files.
 */
final class GitIgnore {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.disk.GitIgnore");

    private static final String FILE = ".gitignore";
    private static final String ALL = "*";
    private static final int MAX_BYTES = 4_096;

    /** All names that a node may use in its directories. */
    private static final Set<String> NODE_FILES = Set.of(
            "lock",
            "node.name",
            "node.state",
            "database.state",
            "database.incidents",
            "keys",
            "quic",
            "discovery",
            "store",
            NativeDirectory.NAME,
            "node.key",
            "node.pub",
            "node.crt",
            "succession",
            "trusted",
            "revocations",
            "backups",
            "rotation.journal");

    /** The endings of files that are being written. */
    private static final List<String> TEMPORARY_SUFFIXES = List.of(".tmp", ".next");

    private GitIgnore() {}

    /**
     * Keeps a data directory out of git, and the directories of keys where that does not do so already.
     *
     * @param data exists
     * @param others need not exist
     */
    static void write(Path data, List<Path> others) {
        boolean all = write(data);
        for (Path directory : others) {
            if (!all || !directory.toAbsolutePath().startsWith(data.toAbsolutePath())) {
                write(directory);
            }
        }
    }

    /** Whether the directory now has a {@code .gitignore} that excludes all of it. */
    private static boolean write(Path directory) {
        Path file = directory.resolve(FILE);
        try {
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                return Files.size(file) <= MAX_BYTES
                        && Files.readString(file).lines().anyMatch(ALL::equals);
            }
            if (!Files.isDirectory(directory) || !hasOnlyNodeFiles(directory)) {
                return false;
            }
            Files.writeString(file, ALL + '\n', StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            return true;
        } catch (IOException e) {
            log.atDebug().addKeyValue("directory", directory).log("No {} could be written: {}", FILE, e.toString());
            return false;
        }
    }

    private static boolean hasOnlyNodeFiles(Path directory) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                String name = String.valueOf(entry.getFileName());
                if (!NODE_FILES.contains(name) && TEMPORARY_SUFFIXES.stream().noneMatch(name::endsWith)) {
                    return false;
                }
            }
            return true;
        }
    }
}
