package io.barrel.p2p.internal.io.storage;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.error.NodeStartException.Kind;
import io.barrel.p2p.internal.base.error.FileProblem;
import io.barrel.p2p.internal.base.error.ProcessLimit;
import io.barrel.p2p.internal.io.disk.FullDisk;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.store.StoreException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps entries in a SQLite database, {@code coordination.db}. The first entry creates it; no class of SQLite is loaded
 * before that. After a failure it is opened again. A damaged file is renamed, and the entries that can be read from it
 * are used.
 *
 * <p>The thread that starts the node loads it, the {@code -store} thread writes it, and an application thread makes a
 * backup. Its monitor guards all state and is held during I/O, so the loop must not call it.
 */
public final class SqliteStore implements EntryStore {

    /** The name of its directory within the data directory. */
    public static final String DIRECTORY = "store";

    /** The name of the file. */
    public static final String FILE = "coordination.db";

    /** Where the header of a SQLite file has its "write version", and the greatest one that SQLite writes. */
    private static final int WRITE_VERSION_OFFSET = 18;

    private static final int MAX_WRITE_VERSION = 2;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.store.SqliteStore");

    private final Path directory;
    private final Path file;
    private final String software;
    private final List<List<String>> migrations;
    private final SecureFiles files = new SecureFiles();
    private final SetAsideFiles setAside;
    private @Nullable SqliteDatabase database;

    /** Identifies the file that has the entries; null if there is none. */
    private @Nullable Object identity;

    private long entries;

    /** Whether the file has been marked as needing its log since it was opened. */
    private boolean marked;

    /**
     * Creates a store. The directory is made with the first entry.
     *
     * @param clock gives the time for the names of files that are set aside
     * @param software the version of this software, which is written into the file
     */
    public SqliteStore(Path directory, Clock clock, String software) {
        this(directory, clock, software, List.of());
    }

    /** @param migrations the statements that lead from format 1 to 2, from 2 to 3, and so on */
    SqliteStore(Path directory, Clock clock, String software, List<List<String>> migrations) {
        this.directory = directory;
        this.file = directory.resolve(FILE);
        this.software = software;
        this.migrations = migrations;
        this.setAside = new SetAsideFiles(files, file, clock);
    }

    @Override
    public synchronized StoredEntries load() {
        if (Files.notExists(file)) {
            return StoredEntries.NOTHING;
        }
        try {
            StagedFile.clean(files, directory);
            boolean hasLog = LogMarker.logBytes(file) > 0;
            LoadedRows rows = read();
            Path damaged = rows.isDamaged() ? setAsideDamaged() : null;
            boolean markVisible = damaged == null && LogMarker.isVisible(open());
            if (damaged != null) {
                log.atError()
                        .addKeyValue("filePath", damaged)
                        .log(
                                "{} was damaged and is now {}. {} entries could be read; the others are restored"
                                        + " from nodes that have them, and are lost if none does. Check the disk",
                                file,
                                damaged.getFileName(),
                                rows.size());
                rewrite(rows);
            } else {
                entries = rows.size();
                // An earlier version leaves SQLite's shared-memory file behind when it is killed.
                files.delete(SecureFiles.sibling(file, "-shm"));
                if (open().hasLegacyLayout()) {
                    rebuild(rows);
                } else if (markVisible || !rows.repairs().isEmpty()) {
                    tryToAdd(rows.repairs().iterator());
                }
            }
            return new StoredEntries(rows.entries(), damaged, markVisible && !hasLog);
        } catch (SQLException | IOException e) {
            close();
            throw unreadable(e);
        }
    }

    private NodeStartException unreadable(Exception cause) {
        String problem = "The file " + file + " cannot be opened: ";
        if (isFull(cause)) {
            return new NodeStartException(Kind.UNREADABLE_FILE, problem + "its disk is full.", FullDisk.REMEDY, cause);
        }
        return new NodeStartException(
                Kind.UNREADABLE_FILE, problem + FileProblem.of(cause) + ".", remedy(cause), cause);
    }

    /** The file may be sound, and the only copy of its entries: no remedy gives it up. */
    private String remedy(Exception cause) {
        if (cause instanceof SQLException failure && failure.getErrorCode() == LoadedRows.BUSY) {
            return "End the process that has it open, such as a SQLite client.";
        }
        boolean accessible = Stream.of(directory, file, SecureFiles.sibling(file, "-wal"))
                .allMatch(path -> Files.notExists(path) || (Files.isReadable(path) && Files.isWritable(path)));
        return accessible
                ? "Check its disk, then start the node again."
                : "Make " + directory + " and its files readable and writable for the user the node runs as.";
    }

    private boolean isFull(Exception cause) {
        return StoreFiles.isFull(cause, file);
    }

    private LoadedRows read() throws SQLException, IOException {
        LoadedRows rows = new LoadedRows();
        try {
            open().read(rows);
        } catch (SQLException e) {
            rows.expectDamage(e);
            close();
            salvage(rows);
        }
        return rows;
    }

    private void salvage(LoadedRows rows) throws SQLException, IOException {
        SetAsideFiles.padTruncated(file);
        try (SqliteDatabase damaged = SqliteDatabase.open(file)) {
            damaged.read(rows);
        } catch (SQLException e) {
            rows.expectDamage(e);
        }
    }

    /** Replaces the file by one with the present layout. If that fails, the node goes on with the former one. */
    private void rebuild(LoadedRows rows) throws SQLException, IOException {
        long before = bytes();
        close();
        try {
            if (Files.exists(SecureFiles.sibling(file, "-wal"))) {
                // SQLite would apply the old write-ahead log to the new file.
                throw new IOException("its log cannot be written into it");
            }
            StagedFile.write(files, file, StagedFile.store(software, StoreFiles.changes(rows.entries(), true)));
            log.atInfo().log("{} was rebuilt: {} bytes before, {} now", file, before, bytes());
        } catch (SQLException | IOException e) {
            log.atWarn()
                    .addKeyValue("filePath", file)
                    .log(
                            "{} could not be rebuilt: {}. Nothing is lost, but large values take more disk space."
                                    + " The next start tries again, and needs as much free disk space as the entries"
                                    + " use",
                            file,
                            isFull(e) ? "its disk is full" : e.getMessage());
        }
        open();
    }

    /** Renames the damaged file, so that the next entry creates another one; returns the new name. */
    private Path setAsideDamaged() throws IOException {
        close();
        entries = 0;
        identity = null;
        return setAside.damaged();
    }

    /**
     * Writes what could be read into another file at once, because the node may still fail to start, and finds only
     * that file the next time. Entries without a key are left out: states keep metadata on all of their entries there.
     */
    private void rewrite(LoadedRows rows) {
        if (rows.size() > 0) {
            tryToAdd(StoreFiles.changes(rows.entries(), false));
        }
    }

    /** Writes changes that the start does not depend on. */
    private void tryToAdd(Iterator<EntryChange> changes) {
        try {
            add(changes);
        } catch (SQLException | IOException e) {
            close();
            log.atDebug().setCause(e).log("{} cannot be written yet", file);
        }
    }

    /** Opens the file before it counts, because the count begins at zero with a new file. */
    private void add(Iterator<EntryChange> changes) throws SQLException, IOException {
        long logBytes = LogMarker.logBytes(file);
        if (marked && logBytes == 0) {
            // SQLite would go on writing to the deleted log. Closing moves its content into the file.
            close();
        }
        SqliteDatabase open = open();
        if (!marked || logBytes > SqliteDatabase.LOG_BYTES) {
            LogMarker.checkpoint(open);
            marked = true;
        }
        int more = open.write(changes);
        entries += more;
    }

    private SqliteDatabase open() throws SQLException, IOException {
        if (database != null) {
            return database;
        }
        if (Files.notExists(file)) {
            // An empty file would make the next start depend on SQLite.
            SqliteLibrary.require(file);
            files.openDirectory(directory);
            files.stage(file, new byte[0]);
            files.forceDirectory(file);
            entries = 0;
        }
        SqliteDatabase fresh = SqliteDatabase.open(file);
        try {
            bringUpToDate(fresh);
        } catch (SQLException | IOException | RuntimeException e) {
            fresh.closeAfter(e);
            throw e;
        }
        identity = identity();
        database = fresh;
        marked = false;
        return fresh;
    }

    private void bringUpToDate(SqliteDatabase fresh) throws SQLException, IOException {
        int latest = 1 + migrations.size();
        int format = fresh.format();
        if (format == 0 && fresh.isEmpty()) {
            fresh.create(software);
            format = 1;
        }
        String writer = fresh.software(format);
        if (writer == null) {
            throw LoadedRows.damage("no version has written the format " + format);
        }
        if (format > latest) {
            throw new NodeStartException(
                    Kind.UNREADABLE_FILE,
                    "The file " + file + " was written by version " + writer + ", and version " + software
                            + " cannot read it.",
                    "Start version " + writer + " or a later one.",
                    null);
        }
        if (format < latest) {
            setAside.copy(fresh, format);
        }
        for (int next = format; next < latest; next++) {
            migrate(fresh, next + 1);
        }
    }

    /** Changes the format. If that fails, it is a defect of this software, and must not count as damage. */
    private void migrate(SqliteDatabase fresh, int format) throws SQLException {
        try {
            fresh.migrate(format, software, migrations.get(format - 2));
        } catch (SQLException e) {
            throw new SQLException("it cannot be migrated to format " + format + ": " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized boolean write(Collection<EntryChange> changes) {
        try {
            if (identity != null && !identity.equals(identity())) {
                close();
                if (Files.exists(file)) {
                    setAside.damaged();
                }
                identity = null;
                log.atError()
                        .addKeyValue("filePath", file)
                        .log(
                                "{} was deleted or replaced while the node runs. All entries are written again, so"
                                        + " nothing is lost. Check the volume",
                                file);
                return false;
            }
            add(inIndexOrder(changes));
            return true;
        } catch (SQLException e) {
            close();
            if (!isDamage(e)) {
                throw failure(e.getMessage(), e);
            }
            return recover(e);
        } catch (IOException e) {
            throw failure(FileProblem.of(e), e);
        } catch (NodeStartException e) {
            throw StoreFiles.failure(file, e);
        } catch (RuntimeException | Error e) {
            // A part of the changes must not become part of the next transaction.
            close();
            throw e;
        }
    }

    /**
     * In this order, a transaction reads and writes each page of the index once, even if the index exceeds SQLite's
     * cache. Anti-entropy delivers keys in the order of their hashes.
     */
    private static Iterator<EntryChange> inIndexOrder(Collection<EntryChange> changes) {
        return changes.stream()
                .map(change -> Map.entry(change.key().toByteArray(), change))
                .sorted(Map.Entry.comparingByKey(Arrays::compareUnsigned))
                .map(Map.Entry::getValue)
                .iterator();
    }

    @Override
    public synchronized Path setAside(String stateName, List<ReplicaEntry> aside) {
        try {
            files.openDirectory(directory);
            return setAside.entries(software, StoreFiles.changes(Map.of(stateName, aside), true));
        } catch (SQLException e) {
            throw failure(e.getMessage(), e);
        } catch (IOException e) {
            throw failure(FileProblem.of(e), e);
        } catch (NodeStartException e) {
            throw StoreFiles.failure(file, e);
        }
    }

    @Override
    public synchronized void backup(Path to) {
        boolean wasOpen = database != null;
        try {
            if (identity != null && !identity.equals(identity())) {
                throw new IOException(file + " was deleted or replaced, and the next change writes it again");
            }
            StagedFile.write(files, to, open()::copyTo);
        } catch (SQLException | IOException | NodeStartException e) {
            throw StoreFiles.failure(to, e);
        } finally {
            if (!wasOpen) {
                // The node may have stopped meanwhile.
                close();
            }
        }
    }

    /** Identifies the file by its key, or by its path where files have no key (Windows); null if there is no file. */
    private @Nullable Object identity() {
        try {
            Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            return key == null ? file : key;
        } catch (IOException e) {
            return null;
        }
    }

    /** SQLite also reports a file as read-only if its header is damaged. The file must be closed. */
    private boolean isDamage(SQLException failure) {
        return LoadedRows.isDamage(failure)
                || (failure.getErrorCode() == LoadedRows.READ_ONLY && headerForbidsWrites());
    }

    private boolean headerForbidsWrites() {
        try (InputStream header = Files.newInputStream(file)) {
            header.skipNBytes(WRITE_VERSION_OFFSET);
            return header.read() > MAX_WRITE_VERSION;
        } catch (IOException e) {
            return false;
        }
    }

    private boolean recover(SQLException damage) {
        try {
            Path damaged = setAsideDamaged();
            log.atError()
                    .setCause(damage)
                    .addKeyValue("filePath", damaged)
                    .log(
                            "{} was damaged and is now {}. All entries are written again, so nothing is lost. Check"
                                    + " the disk",
                            file,
                            damaged.getFileName());
            return false;
        } catch (IOException e) {
            throw failure(FileProblem.of(e), e);
        }
    }

    private StoreException failure(@Nullable String problem, Exception cause) {
        if (isFull(cause)) {
            return new StoreException(
                    Reason.DISK_FULL,
                    "The disk of " + file + " is full. Free some space; the node then recovers automatically.",
                    cause);
        }
        String remedy = ProcessLimit.remedy(cause)
                .orElse("Check the disk and its permissions; the node retries automatically.");
        return new StoreException(Reason.FAILED, file + " cannot be written: " + problem + ". " + remedy, cause);
    }

    @Override
    public synchronized long entries() {
        return entries;
    }

    @Override
    public synchronized long bytes() {
        return file.toFile().length() + LogMarker.logBytes(file);
    }

    @Override
    public synchronized void close() {
        SqliteDatabase open = database;
        database = null;
        if (open != null) {
            try {
                open.close();
            } catch (SQLException e) {
                log.atDebug().setCause(e).log("{} could not be closed", file);
            }
        }
    }
}
