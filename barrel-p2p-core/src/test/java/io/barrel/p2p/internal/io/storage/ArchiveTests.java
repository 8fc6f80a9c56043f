package io.barrel.p2p.internal.io.storage;

import static io.barrel.p2p.internal.io.storage.TestEntries.STATE_NAME;
import static io.barrel.p2p.internal.io.storage.TestEntries.entry;
import static io.barrel.p2p.internal.io.storage.TestEntries.keep;
import static io.barrel.p2p.internal.io.storage.TestEntries.remove;
import static io.barrel.p2p.internal.io.storage.TestEntries.tombstone;
import static io.barrel.testsupport.FileModes.assertMode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.internal.io.disk.FastTempDir;
import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.runtime.storage.OpenedStore;
import io.barrel.p2p.store.StoreStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Archived entries, and entries that were set aside. */
class ArchiveTests {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-01-02T03:04:05Z"), ZoneOffset.UTC);

    @TempDir(factory = FastTempDir.class)
    Path directory;

    private SqliteStore store() {
        return new SqliteStore(directory, CLOCK, "1.2");
    }

    /** Returns how many entries the store counts afterwards. */
    private long write(EntryChange... changes) {
        SqliteStore store = store();
        store.load();
        assertThat(store.write(List.of(changes))).isTrue();
        store.close();
        return store.entries();
    }

    private List<ReplicaEntry> read() {
        SqliteStore store = store();
        StoredEntries content = store.load();
        store.close();
        assertThat(content.damaged()).isNull();
        return content.entries().getOrDefault(STATE_NAME, List.of());
    }

    private void run(String... statements) throws SQLException {
        try (SqliteDatabase database = SqliteDatabase.open(directory.resolve(SqliteStore.FILE))) {
            for (String statement : statements) {
                database.executeSql(statement);
            }
        }
    }

    @Test
    void archivedEntryKeepsItsMarkAndIsNotInTheTableOfEarlierVersions() throws SQLException {
        write(keep("a", 1, "one"), keep("b", 1, "one"), keep(STATE_NAME, tombstone("c", 1)));
        assertThat(write(keep(STATE_NAME, tombstone("b", 2).archived()))).isEqualTo(3);
        assertThat(read()).containsExactly(entry("a", 1, "one"), tombstone("b", 2), tombstone("c", 1));
        assertThat(read()).extracting(ReplicaEntry::isArchived).containsExactly(false, true, false);

        run("DROP TABLE archive");
        assertThat(read()).containsExactly(entry("a", 1, "one"), tombstone("c", 1));
    }

    @Test
    void writeOrDeleteOfAKeyRemovesItsArchivedRow() {
        write(
                keep(STATE_NAME, tombstone("a", 5).archived()),
                keep(STATE_NAME, tombstone("b", 5).archived()));
        assertThat(write(keep("a", 1, "one"), remove("b"))).isEqualTo(1);
        assertThat(read()).containsExactly(entry("a", 1, "one"));
    }

    /** An earlier version has written keys whose archived rows it did not see. */
    @Test
    void ofTwoRowsOfAKeyTheGreaterWins() throws SQLException, IOException {
        write(keep("newer", 9, "nine"), keep("older", 1, "one"));
        run("CREATE TABLE former AS SELECT * FROM entries");
        write(
                keep(STATE_NAME, tombstone("newer", 5).archived()),
                keep(STATE_NAME, tombstone("older", 5).archived()));
        run("INSERT INTO entries SELECT * FROM former", "DROP TABLE former");

        assertThat(read()).containsExactly(entry("newer", 9, "nine"), tombstone("older", 5));
        List<ReplicaEntry> rows = new ArrayList<>();
        StoreFiles.read(directory.resolve(SqliteStore.FILE), (part, entry) -> rows.add(entry));
        assertThat(rows).as("rows after the start").hasSize(2);
        assertThat(write(remove("older"))).isEqualTo(1);
        assertThat(read()).containsExactly(entry("newer", 9, "nine"));
    }

    @Test
    void eachSetAsideGetsAFileOfItsOwnThatStays() throws IOException {
        SqliteStore store = store();
        List<Path> files = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            files.add(store.setAside(STATE_NAME, List.of(entry("a", i, "value"))));
        }
        assertThat(files).doesNotHaveDuplicates().allMatch(Files::exists);
        assertThat(files.get(0)).hasFileName("set-aside-20260102T030405Z.db");
        assertMode(files.get(0), "rw-------");
        assertThat(read()).isEmpty();
        Files.move(files.get(7), directory.resolve(SqliteStore.FILE));
        assertThat(read()).containsExactly(entry("a", 7, "value"));
    }

    @Test
    void entriesOfTheStartAreHandedOutOnce() {
        write(keep("a", 1, "one"));
        OpenedStore parts = new OpenedStore(store(), new StoreStatus());
        parts.store().close();
        assertThat(parts.takeContent().entries().get(STATE_NAME)).hasSize(1);
        assertThatIllegalStateException().isThrownBy(parts::takeContent);
    }
}
