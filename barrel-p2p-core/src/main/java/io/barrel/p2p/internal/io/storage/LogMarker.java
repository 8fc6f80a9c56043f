package io.barrel.p2p.internal.io.storage;

import io.barrel.p2p.internal.io.disk.SecureFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * Shows that a store was separated from its write-ahead log, which SQLite does not notice. Each checkpoint puts a mark
 * into the header of the file, and the first transaction of the new log removes it. So the file has the mark exactly
 * while it needs its log: whoever applies the log removes it, also an earlier release or a backup.
 */
final class LogMarker {

    /** "WAL!" in ASCII. */
    private static final int MARK = 0x57414C21;

    private LogMarker() {}

    /** Moves the log into the file, and begins a new one. */
    static void checkpoint(SqliteDatabase database) throws SQLException {
        database.executeSql("PRAGMA application_id=" + MARK);
        try {
            database.executeSql("PRAGMA wal_checkpoint");
        } finally {
            database.executeSql("PRAGMA application_id=0");
        }
    }

    /** The size of the log; 0 if there is none. SQLite keeps it beside the target of a symbolic link. */
    static long logBytes(Path file) {
        try {
            return Files.size(SecureFiles.sibling(Files.isSymbolicLink(file) ? file.toRealPath() : file, "-wal"));
        } catch (IOException e) {
            return 0;
        }
    }

    /** Whether the mark is visible: the log is missing, or a crash has interrupted a checkpoint. */
    static boolean isVisible(SqliteDatabase database) throws SQLException {
        return Integer.toString(MARK).equals(database.queryString("PRAGMA application_id"));
    }

    /** Whether a file that was opened to read is whole. Closing it deletes its log, so a stale mark is removed. */
    static boolean isComplete(SqliteDatabase database, Path file) throws SQLException {
        if (isVisible(database) && logBytes(file) > 0) {
            database.executeSql("PRAGMA query_only=OFF");
            database.executeSql("PRAGMA application_id=0");
        }
        return !isVisible(database);
    }
}
