package io.barrel.p2p.internal.io.storage;

import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a database whose checksums are right, one at a time, also from a damaged file. Used once. */
final class RowReader {

    private final SqliteDatabase database;
    private final BiConsumer<String, ReplicaEntry> visitor;
    private boolean damaged;

    /** @param visitor takes the state name and the entry of each row */
    RowReader(SqliteDatabase database, BiConsumer<String, ReplicaEntry> visitor) {
        this.database = database;
        this.visitor = visitor;
    }

    /**
     * Reads the archived entries, and then the others.
     *
     * @param sorted whether each table is read by state and key, if the file is sound; that takes more seeks
     * @throws SQLException for a failure that is not damage
     */
    void read(boolean sorted) throws SQLException {
        // Unlike quick_check, this compares the index with its table.
        boolean intact = "ok".equals(queryString("PRAGMA integrity_check(1)"));
        damaged |= !intact;
        if (queryString("SELECT name FROM sqlite_schema WHERE name='" + SqliteDatabase.ARCHIVE + "'") != null) {
            readTable(SqliteDatabase.ARCHIVE, "");
        }
        readTable("entries", sorted && intact ? " ORDER BY part, key" : "");
    }

    /** Whether rows may be missing. */
    boolean isDamaged() {
        return damaged;
    }

    private void readTable(String table, String order) throws SQLException {
        ReplicaEntry last = scan(table, order, null);
        if (damaged && order.isEmpty()) {
            // Finds the rows behind the damage.
            boolean byKey =
                    queryString("SELECT 1 FROM sqlite_schema WHERE name='" + table + "' AND sql LIKE '%ROWID'") != null;
            scan(table, byKey ? " ORDER BY part DESC, key DESC" : " ORDER BY rowid DESC", last);
        }
    }

    /** Reads up to the end, the damage, or a row that was read before. Returns the last entry. */
    private @Nullable ReplicaEntry scan(String table, String order, @Nullable ReplicaEntry until) throws SQLException {
        ReplicaEntry last = null;
        try (Statement once = database.statement();
                ResultSet row = once.executeQuery("SELECT part, key, version, value, hash FROM " + table + order)) {
            while (row.next()) {
                String stateName = row.getString(1);
                ReplicaEntry entry = entry(row);
                if (stateName == null || entry == null || row.getLong(5) != SqliteDatabase.hash(stateName, entry)) {
                    damaged = true;
                } else if (entry.equals(until)) {
                    break;
                } else {
                    last = entry;
                    visitor.accept(stateName, table.equals(SqliteDatabase.ARCHIVE) ? entry.archived() : entry);
                }
            }
        } catch (SQLException e) {
            expectDamage(e);
        }
        return last;
    }

    private static @Nullable ReplicaEntry entry(ResultSet row) throws SQLException {
        byte[] key = row.getBytes(2);
        byte[] version = row.getBytes(3);
        byte[] value = row.getBytes(4);
        return key == null || version == null
                ? null
                : new ReplicaEntry(
                        ByteString.copyFrom(key),
                        ByteString.copyFrom(version),
                        value == null ? null : ByteString.copyFrom(value));
    }

    private @Nullable String queryString(String query) throws SQLException {
        try {
            return database.queryString(query);
        } catch (SQLException e) {
            expectDamage(e);
            return null;
        }
    }

    private void expectDamage(SQLException failure) throws SQLException {
        if (!LoadedRows.isDamage(failure)) {
            throw failure;
        }
        damaged = true;
    }
}
