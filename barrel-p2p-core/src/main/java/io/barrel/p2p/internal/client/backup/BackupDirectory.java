package io.barrel.p2p.internal.client.backup;

import io.barrel.p2p.backup.BackupException;
import io.barrel.p2p.backup.BackupException.Reason;
import io.barrel.p2p.backup.BackupFile;
import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.error.FileProblem;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.io.storage.SqliteStore;
import io.barrel.p2p.internal.io.storage.StoreFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The files beside the store. A name from outside is only ever compared with those that are listed. Any thread. */
final class BackupDirectory {

    static final String STORE = ".db";
    static final String LINES = ".jsonl";

    private final Path directory;
    private final Clock clock;
    private final SecureFiles files = new SecureFiles();

    BackupDirectory(Path directory, Clock clock) {
        this.directory = directory;
        this.clock = clock;
    }

    List<BackupFile> list() {
        List<BackupFile> found = new ArrayList<>();
        if (Files.notExists(directory)) {
            return found;
        }
        try (DirectoryStream<Path> all = Files.newDirectoryStream(directory, "*{" + STORE + "," + LINES + "}")) {
            for (Path path : all) {
                if (!path.endsWith(SqliteStore.FILE) && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
                    addIfExists(path, found);
                }
            }
        } catch (IOException e) {
            throw failure(directory + " cannot be read", e);
        }
        found.sort(Comparator.comparing(BackupFile::name));
        return found;
    }

    private static void addIfExists(Path path, List<BackupFile> found) throws IOException {
        try {
            found.add(describe(path));
        } catch (NoSuchFileException e) {
            // It was deleted since the directory was read.
        }
    }

    static BackupFile describe(Path path) throws IOException {
        BasicFileAttributes of = Files.readAttributes(path, BasicFileAttributes.class);
        return new BackupFile(path, of.size(), of.lastModifiedTime().toInstant());
    }

    /** The listed file with that name. */
    BackupFile find(String name) {
        return list().stream()
                .filter(file -> file.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new BackupException(
                        Reason.UNKNOWN_FILE,
                        "There is no backup, export or file that was set aside with the name '"
                                + LogSafeText.of(name, 100) + "'. Give the name of a .db or .jsonl file in " + directory
                                + ", without a path."));
    }

    /** A name for a new file, if there are not too many with that beginning. Creates the directory. */
    Path next(String prefix, String suffix) {
        List<BackupFile> previous =
                list().stream().filter(file -> file.name().startsWith(prefix)).toList();
        if (previous.size() >= Backups.MAX_FILES) {
            throw new BackupException(
                    Reason.TOO_MANY_FILES,
                    directory + " has " + previous.size() + " files " + prefix
                            + "*, which is the maximum. Delete or move one; the oldest is "
                            + previous.get(0).name() + ".");
        }
        try {
            files.openDirectory(directory);
        } catch (NodeStartException e) {
            throw StoreFiles.failure(directory, e);
        }
        return StoreFiles.uniqueName(directory.resolve(prefix), clock.instant(), suffix);
    }

    void delete(String name) {
        Path file = find(name).path();
        try {
            // A damaged file may still have SQLite's files beside it.
            for (String suffix : List.of("-wal", "-shm", "")) {
                files.delete(SecureFiles.sibling(file, suffix));
            }
            files.forceDirectory(file);
        } catch (IOException e) {
            throw failure(file + " cannot be deleted", e);
        }
    }

    static UncheckedIOException failure(String problem, IOException cause) {
        return new UncheckedIOException(problem + ": " + FileProblem.of(cause) + ".", cause);
    }
}
