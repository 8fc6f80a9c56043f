package io.barrel.p2p.internal.io.storage;

import static io.barrel.p2p.internal.io.storage.TestEntries.STATE_NAME;
import static io.barrel.p2p.internal.io.storage.TestEntries.entry;
import static io.barrel.p2p.internal.io.storage.TestEntries.keep;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.io.disk.FastTempDir;
import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How much disk entries take, and what becomes of the files of earlier versions. */
class StoreLayoutTests {

    @TempDir(factory = FastTempDir.class)
    Path directory;

    private SqliteStore store() {
        return new SqliteStore(directory, Clock.systemUTC(), "1.2");
    }

    /** Writes entries with random keys of 42 bytes, and returns how many bytes each takes in the file. */
    private long bytesEach(int count, Function<String, ReplicaEntry> entries) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        SqliteStore store = store();
        List<EntryChange> changes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            changes.add(keep(STATE_NAME, entries.apply("carts/" + new UUID(random.nextLong(), random.nextLong()))));
        }
        store.write(changes);
        store.close();
        long bytes = store.bytes();
        Files.delete(directory.resolve(SqliteStore.FILE));
        return bytes / count;
    }

    @Test
    void valueOfAThousandBytesOrMoreTakesAtMostTwiceItsSize() throws IOException {
        for (int size = 1_000; size <= 64_000; size += size < 4_500 ? 50 : 5_950) {
            String value = "x".repeat(size);
            assertThat(bytesEach(50, key -> entry(key, 1, value)))
                    .as("%s bytes", size)
                    .isLessThanOrEqualTo(2L * size);
        }
    }

    @Test
    void archivedTombstoneIsSmall() throws IOException {
        assertThat(bytesEach(2_000, key -> TestEntries.tombstone(key, 1).archived()))
                .isLessThan(120);
    }

    @Test
    void fileOfAnEarlierVersionIsRebuiltWithAllItsEntries() throws SQLException {
        LegacyStore.write(directory, 100, 1_000);
        SqliteStore store = store();
        store.write(List.of(
                keep("", 1, "a note"),
                keep(STATE_NAME, TestEntries.tombstone("gone", 1).archived())));
        store.close();
        long before = store.bytes();

        List<ReplicaEntry> loaded = store.load().entries().get(STATE_NAME);
        assertThat(loaded).hasSize(102).contains(entry("key 99", 1, "x".repeat(1_000)));
        assertThat(store.write(List.of(keep("more", 1, "small")))).isTrue();
        assertThat(store.entries()).isEqualTo(102);
        store.close();
        assertThat(store.bytes()).isLessThan(before / 3);
        assertThat(directory.toFile().list()).containsExactly(SqliteStore.FILE);
        assertThat(store.load().entries().get(STATE_NAME))
                .hasSize(103)
                .containsAll(loaded)
                .filteredOn(ReplicaEntry::isArchived)
                .hasSize(1);
        store.close();
    }

    @Test
    void statementsOfEarlierVersionsWork() throws SQLException {
        SqliteStore store = store();
        store.write(List.of(keep("b", 1, "two"), keep("a", 1, "one"), keep("c", 1, "three")));
        store.close();
        try (Connection connection = LegacyStore.connect(directory);
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate("DELETE FROM entries WHERE part='" + STATE_NAME + "' AND key=x'63'"))
                    .isEqualTo(1);
            assertThat(column(statement, "PRAGMA user_version")).containsExactly("1");
            assertThat(column(statement, "SELECT value FROM entries ORDER BY part ASC, key ASC"))
                    .containsExactly("one", "two");
        }
    }

    @Test
    void transactionInsertsItsRowsInTheOrderOfTheIndex() throws SQLException {
        SqliteStore store = store();
        store.write(List.of(keep("é", 1, "last"), keep("b", 1, "old"), keep("a", 1, "first"), keep("b", 2, "new")));
        store.close();
        try (Connection connection = LegacyStore.connect(directory);
                Statement statement = connection.createStatement()) {
            assertThat(column(statement, "SELECT value FROM entries ORDER BY rowid"))
                    .containsExactly("first", "new", "last");
        }
    }

    private static List<String> column(Statement statement, String query) throws SQLException {
        List<String> column = new ArrayList<>();
        try (ResultSet row = statement.executeQuery(query)) {
            while (row.next()) {
                column.add(row.getString(1));
            }
        }
        return column;
    }

    private static int count(Path file, boolean sound) throws IOException {
        List<ReplicaEntry> entries = new ArrayList<>();
        assertThat(StoreFiles.read(file, (part, entry) -> entries.add(entry))).isEqualTo(sound);
        return entries.size();
    }

    @Test
    void copyOfAnEarlierStoreIsReadWithItsLogOrTruncated() throws SQLException, IOException {
        LegacyStore.write(directory, 100, 100);
        Path file = directory.resolve(SqliteStore.FILE);
        byte[] whole = Files.readAllBytes(file);
        assertThat(count(file, true)).isEqualTo(100);
        assertThat(file).hasBinaryContent(whole);
        Path truncated = Files.write(directory.resolve("cut.db"), Arrays.copyOf(whole, whole.length - 3 * 4_096));
        assertThat(count(truncated, false)).isBetween(1, 99);

        SqliteStore store = store();
        store.write(List.of(keep("in the log", 1, "one")));
        Path copy = Files.copy(file, directory.resolve("old.db"));
        Files.copy(directory.resolve(SqliteStore.FILE + "-wal"), directory.resolve("old.db-wal"));
        store.close();
        assertThat(count(copy, true)).isEqualTo(101);
    }

    /** SQLite maps the file {@code -shm} into memory, which many FUSE mounts refuse. */
    @Test
    void noSharedMemoryIsUsed() {
        SqliteStore store = store();
        store.write(List.of(keep("a", 1, "one")));
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder(SqliteStore.FILE, SqliteStore.FILE + "-wal");
        store.close();
        store.load();
        store.write(List.of(keep("b", 1, "one")));
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder(SqliteStore.FILE, SqliteStore.FILE + "-wal");
        store.close();
    }
}
