package io.barrel.p2p.internal.io.storage;

import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.node.EntryChange;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * Keeps files beside the store: those that were damaged or had another format, and entries that the node has set
 * aside.
 */
final class SetAsideFiles {

    /** How many damaged files are kept, and how many of each former format. */
    private static final int MAX_FILES = 3;

    /** The header of a SQLite file, and where it has the size of a page and their number. */
    private static final int HEADER = 100;

    private static final int PAGE_SIZE = 16;
    private static final int PAGES = 28;

    /** A header that claims more is damaged itself. */
    private static final long MAX_BYTES = 1L << 32;

    /** SQLite has up to three files for a database. */
    private static final List<String> SUFFIXES = List.of("", "-wal", "-shm");

    private final SecureFiles files;
    private final Path file;
    private final Clock clock;

    SetAsideFiles(SecureFiles files, Path file, Clock clock) {
        this.files = files;
        this.file = file;
        this.clock = clock;
    }

    /** Renames a damaged file, which must be closed; returns its new name. */
    Path damaged() throws IOException {
        Path to = rotate("damaged-");
        for (String suffix : SUFFIXES) {
            Path part = SecureFiles.sibling(file, suffix);
            if (Files.exists(part)) {
                files.rename(part, SecureFiles.sibling(to, suffix));
            }
        }
        files.forceDirectory(file);
        return to;
    }

    /** Writes entries to a new file, which is never deleted; returns its name. */
    Path entries(String software, Iterator<EntryChange> entries) throws IOException, SQLException {
        Path to = unused(StoreFiles.SET_ASIDE);
        StagedFile.write(files, to, StagedFile.store(software, entries));
        return to;
    }

    private Path unused(String prefix) {
        return StoreFiles.uniqueName(file.resolveSibling(prefix), clock.instant(), ".db");
    }

    /** Extends a truncated file with zeros: SQLite reads nothing of it otherwise. */
    static void padTruncated(Path file) throws IOException {
        try (RandomAccessFile cut = new RandomAccessFile(file.toFile(), "rw")) {
            if (cut.length() >= HEADER) {
                cut.seek(PAGE_SIZE);
                long page = cut.readUnsignedShort();
                cut.seek(PAGES);
                long whole = page * cut.readInt();
                if (cut.length() < whole && whole < MAX_BYTES) {
                    cut.setLength(whole);
                }
            }
        }
    }

    /** Copies a database before it is changed to another format. */
    void copy(SqliteDatabase database, int format) throws IOException, SQLException {
        Path to = rotate("format-" + format + "-");
        StagedFile.write(files, to, database::copyTo);
    }

    /**
     * Returns a name with that beginning and the present time, and deletes the oldest files with that beginning if
     * there are too many.
     */
    private Path rotate(String prefix) throws IOException {
        List<Path> previous = new ArrayList<>();
        try (DirectoryStream<Path> found =
                Files.newDirectoryStream(file.toAbsolutePath().getParent(), prefix + "*.db")) {
            found.forEach(previous::add);
        }
        Collections.sort(previous);
        for (Path old : previous.subList(0, Math.max(0, previous.size() - MAX_FILES + 1))) {
            for (String suffix : SUFFIXES) {
                files.delete(SecureFiles.sibling(old, suffix));
            }
        }
        return unused(prefix);
    }
}
