package io.barrel.p2p.internal.client.backup;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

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
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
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

    private static final String SPOOL = "import" + SecureFiles.TEMPORARY;
    private static final int CHUNK = 64 << 10;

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
        BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
        return new BackupFile(
                path, attributes.size(), attributes.lastModifiedTime().toInstant());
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

    /** A path for a new file; throws if too many files have that prefix. Creates the directory. */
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
        create();
        return StoreFiles.uniqueName(directory.resolve(prefix), clock.instant(), suffix);
    }

    private void create() {
        try {
            files.openDirectory(directory);
        } catch (NodeStartException e) {
            throw StoreFiles.failure(directory, e);
        }
    }

    /** Opens an empty file with mode 0600, which is gone when it is closed or the process ends. One at a time. */
    FileChannel openSpool() {
        create();
        Path file = directory.resolve(SPOOL);
        try {
            files.stage(file, new byte[0]);
            return FileChannel.open(file, READ, WRITE, DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw StoreFiles.failure(file, e);
        }
    }

    /** Copies a stream to that file, leaving half of the free space to the store. Throws what the stream throws. */
    void spool(InputStream from, FileChannel to) throws IOException {
        for (byte[] chunk = from.readNBytes(CHUNK); chunk.length > 0; chunk = from.readNBytes(CHUNK)) {
            try {
                if (to.size() > directory.toFile().getUsableSpace()) {
                    throw new IOException("the import would take more than half of the free space. Free some space");
                }
                Channels.newOutputStream(to).write(chunk);
            } catch (IOException e) {
                throw StoreFiles.failure(directory.resolve(SPOOL), e);
            }
        }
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
