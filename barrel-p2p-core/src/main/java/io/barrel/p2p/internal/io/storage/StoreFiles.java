package io.barrel.p2p.internal.io.storage;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.error.FileProblem;
import io.barrel.p2p.internal.io.disk.FullDisk;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.store.StoreException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Reads and writes files in the format of a store that are not in use as one: backups, and what was set aside. */
public final class StoreFiles {

    /** How the names of the files begin that hold entries which a node has taken out of its store. */
    public static final String SET_ASIDE = "set-aside-";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private StoreFiles() {}

    /** A name that no file has: the beginning, the time in UTC, a number if that name is taken, and the ending. */
    public static Path uniqueName(Path prefix, Instant time, String suffix) {
        Path name = SecureFiles.sibling(prefix, TIME.format(time));
        Path file = SecureFiles.sibling(name, suffix);
        for (int number = 2; Files.exists(file, LinkOption.NOFOLLOW_LINKS); number++) {
            file = SecureFiles.sibling(name, "_" + number + suffix);
        }
        return file;
    }

    /**
     * Reads the entries of a file, one at a time: the archived ones, then the others, each by state and key unless the
     * file is damaged.
     *
     * @param visitor takes the state name and the entry
     * @return false if the file is damaged, so that entries may be missing
     * @throws IOException if it cannot be read now, lacks its write-ahead log, or has the format of a later version
     */
    public static boolean read(Path file, BiConsumer<String, ReplicaEntry> visitor) throws IOException {
        String name = String.valueOf(file.getFileName());
        try (SqliteDatabase database = SqliteDatabase.openToRead(file)) {
            int format = database.format();
            String software = format > 1 ? database.software(format) : null;
            if (software != null) {
                throw new IOException("it was written by version " + software + ", which has a later format");
            }
            if (!name.startsWith("damaged-") && !LogMarker.isComplete(database, file)) {
                throw new IOException("it was copied without its write-ahead log, which has its latest changes. Copy"
                        + " that beside it as " + name + "-wal. To do without, rename the file to damaged-" + name);
            }
            RowReader reader = new RowReader(database, visitor);
            reader.read(true);
            return !reader.isDamaged();
        } catch (SQLException e) {
            if (LoadedRows.isDamage(e)) {
                return false;
            }
            throw new IOException(e.getMessage(), e);
        } catch (NodeStartException e) {
            throw new IOException(e.getMessage() + " " + e.remedy(), e);
        }
    }

    /**
     * Writes a file with these entries of each replicated state, with mode 0600. Durable on return.
     *
     * @throws StoreException if it cannot be written; then no file is left
     */
    public static void write(Path file, String software, Map<String, List<ReplicaEntry>> entries) {
        try {
            StagedFile.write(new SecureFiles(), file, StagedFile.store(software, changes(entries, true)));
        } catch (SQLException | IOException | NodeStartException e) {
            throw failure(file, e);
        }
    }

    /** Explains why a file in the store's directory could not be written. */
    public static StoreException failure(Path file, Exception cause) {
        String problem = file + " cannot be written: ";
        if (isFull(cause, file)) {
            return new StoreException(Reason.DISK_FULL, problem + "its disk is full. Free some space.", cause);
        }
        String reason = cause instanceof NodeStartException explained
                ? explained.getMessage() + " " + explained.remedy()
                : FileProblem.of(cause) + ".";
        return new StoreException(Reason.FAILED, problem + reason, cause);
    }

    /** Whether the disk of a file is the cause of a failure because it is full. */
    static boolean isFull(Exception cause, Path file) {
        Path directory = file.toAbsolutePath().getParent();
        return (cause instanceof SQLException sqlFailure && sqlFailure.getErrorCode() == LoadedRows.FULL)
                || (directory != null && FullDisk.isCauseOf(cause, directory));
    }

    /** The entries as changes, which are made one at a time. */
    static Iterator<EntryChange> changes(Map<String, List<ReplicaEntry>> byState, boolean withKeyless) {
        Stream<EntryChange> all = Stream.empty();
        // Not flatMap: its iterator buffers each inner stream.
        for (Map.Entry<String, List<ReplicaEntry>> state : byState.entrySet()) {
            all = Stream.concat(
                    all,
                    state.getValue().stream()
                            .filter(entry -> withKeyless || !entry.key().isEmpty())
                            .map(entry -> new EntryChange(state.getKey(), entry.key(), entry)));
        }
        return all.iterator();
    }
}
