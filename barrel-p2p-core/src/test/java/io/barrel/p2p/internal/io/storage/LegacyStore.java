package io.barrel.p2p.internal.io.storage;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.IntStream;

/** Makes a store with the layout of release 2: pages of 4,096 bytes, and a table without rowid. */
final class LegacyStore {

    private LegacyStore() {}

    /** Opens the file with SQLite's defaults. */
    static Connection connect(Path directory) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:sqlite:" + directory.resolve(SqliteStore.FILE).toUri());
    }

    /** Writes the keys {@code key 0} and so on, with values of that size. */
    static void write(Path directory, int keys, int size) throws SQLException {
        try (Connection connection = connect(directory);
                Statement statement = connection.createStatement()) {
            statement.execute("PRAGMA journal_mode=WAL");
            statement.execute("CREATE TABLE entries (part TEXT NOT NULL, key BLOB NOT NULL, version BLOB NOT NULL,"
                    + " value BLOB, hash INTEGER NOT NULL, PRIMARY KEY (part, key)) WITHOUT ROWID");
            statement.execute("CREATE TABLE formats (format INTEGER PRIMARY KEY, software TEXT NOT NULL)");
            statement.execute("INSERT INTO formats VALUES (1, '0.1')");
            statement.execute("PRAGMA user_version=1");
        }
        try (SqliteDatabase database = SqliteDatabase.open(directory.resolve(SqliteStore.FILE))) {
            database.write(IntStream.range(0, keys)
                    .mapToObj(i -> TestEntries.keep("key " + i, 1, "x".repeat(size)))
                    .iterator());
            database.executeSql("DROP TABLE archive");
        }
    }
}
