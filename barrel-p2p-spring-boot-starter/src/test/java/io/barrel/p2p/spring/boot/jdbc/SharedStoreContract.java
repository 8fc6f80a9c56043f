package io.barrel.p2p.spring.boot.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.SharedRow;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.JdbcSharedStore;
import io.barrel.p2p.spring.boot.internal.jdbc.Schema;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The statements on {@code p2p_entry}, for each database. */
abstract class SharedStoreContract {

    private static final String MAPS = MapsReplica.NAME;
    private static final List<Integer> ALL = IntStream.range(0, 4_096).boxed().toList();

    private static final SharedStore.SkewLimit LIMIT = new SharedStore.SkewLimit(0, 60_000);

    private final List<SharedStore> opened = new ArrayList<>();

    private DataSource dataSource;
    private SharedStore store;

    /** The URL of a new database. */
    abstract String newDatabase();

    @BeforeEach
    void createTable() {
        dataSource = new DriverManagerDataSource(newDatabase());
        new Schema(new Database(dataSource, () -> null, "p2p_", () -> "shop")).create("p2p_entry");
        store = open("shop");
    }

    @AfterEach
    void close() {
        opened.forEach(SharedStore::close);
    }

    private SharedStore open(String cluster) {
        SharedStore another = new JdbcSharedStore(new Database(dataSource, () -> null, "p2p_", () -> cluster));
        opened.add(another);
        return another;
    }

    private static SharedRow row(String key, int version, @Nullable String value) {
        return SharedRow.of(
                new ReplicaEntry(
                        ByteString.copyFromUtf8(key),
                        ByteString.copyFrom(new byte[] {(byte) version, 0}),
                        value == null ? null : ByteString.copyFromUtf8(value)),
                value == null);
    }

    private void write(SharedRow... rows) {
        store.write(MAPS, List.of(rows), LIMIT);
    }

    private List<SharedRow> rows() {
        return store.read(MAPS, ALL);
    }

    @Test
    void cookieTagsAreReplacedForOneCluster() {
        assertThat(store.cookieTags()).isZero();

        store.setCookieTags(7);
        assertThat(open("shop").cookieTags()).isEqualTo(7);
        open("shop").setCookieTags(1L << 50);

        assertThat(store.cookieTags()).isEqualTo(1L << 50);
        assertThat(open("billing").cookieTags()).isZero();
    }

    @Test
    void greaterVersionWinsAsUnsignedBytes() {
        write(row("a", 0x7f, "old"), row("b", 0x80, "new"), row("c", 1, "first"));
        write(row("a", 0x80, null), row("b", 0x7f, "old"), row("c", 1, "second"), row("d", 1, ""));

        assertThat(rows())
                .containsExactlyInAnyOrder(
                        row("a", 0x80, null), row("b", 0x80, "new"), row("c", 1, "first"), row("d", 1, ""));
    }

    @Test
    void rowFromTheFutureIsReplacedAsAWhole() {
        long now = System.currentTimeMillis();
        write(writtenAt("a", now + 3_600_000), writtenAt("b", now + 3_600_000), writtenAt("c", now));

        write(row("a", 0, null), row("c", 0, null));
        store.write(MAPS, List.of(row("b", 0, null)), new SharedStore.SkewLimit(now + 3_600_000, 60_000));

        assertThat(rows())
                .as("a row is from the future by both clocks only")
                .containsExactlyInAnyOrder(row("a", 0, null), writtenAt("b", now + 3_600_000), writtenAt("c", now));
    }

    private static SharedRow writtenAt(String key, long millis) {
        ByteBuffer version = ByteBuffer.allocate(Long.BYTES).putLong(HybridClock.timestamp(millis));
        return SharedRow.of(
                new ReplicaEntry(ByteString.copyFromUtf8(key), ByteString.copyFrom(version.flip()), ByteString.EMPTY),
                false);
    }

    @Test
    void largestEntriesAndManyRowsAreReadAsWritten() {
        Random random = new Random(1);
        List<SharedRow> rows = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            rows.add(SharedRow.of(
                    new ReplicaEntry(
                            bytes(random, ReplicaEntry.MAX_KEY),
                            bytes(random, ReplicaEntry.MAX_VERSION),
                            bytes(random, ReplicaEntry.MAX_VALUE)),
                    false));
        }
        IntStream.range(0, 600).forEach(i -> rows.add(row("key" + i, 1, "value")));
        Stream.of("k", "K", "k ", "k\0").forEach(key -> rows.add(row(key, 1, "value")));

        store.write(MAPS, rows, LIMIT);

        assertThat(Set.copyOf(rows())).isEqualTo(Set.copyOf(rows));
        assertThat(store.digests(MAPS))
                .containsExactlyInAnyOrderElementsOf(
                        rows.stream().collect(Collectors.groupingBy(SharedRow::bucket)).entrySet().stream()
                                .map(bucket -> new SharedStore.Digest(
                                        bucket.getKey(),
                                        bucket.getValue().size(),
                                        bucket.getValue().stream()
                                                .mapToLong(row -> row.entry().bytes())
                                                .sum(),
                                        bucket.getValue().stream()
                                                .mapToLong(SharedRow::checksum)
                                                .sum()))
                                .toList());
        store.delete(MAPS, rows);
        assertThat(rows()).isEmpty();
    }

    private static ByteString bytes(Random random, int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    @Test
    void rowThatHasChangedIsNeitherDeletedNorSetAside() {
        write(row("changed", 2, "new"), row("deleted", 1, null), row("aside", 1, "old"));

        store.delete(MAPS, List.of(row("changed", 1, null), row("deleted", 1, null)));
        store.setAside(MAPS, List.of(row("changed", 1, "old"), row("aside", 1, "old")));

        assertThat(rows()).containsExactly(row("changed", 2, "new"));
        assertThat(store.digests(MAPS))
                .singleElement()
                .extracting(SharedStore.Digest::rows)
                .isEqualTo(1);
        new JdbcTemplate(dataSource).update("update p2p_entry set set_aside = false");
        assertThat(rows()).containsExactlyInAnyOrder(row("changed", 2, "new"), row("aside", 1, "old"));
        store.setAside(MAPS, List.of(row("aside", 1, "old")));
        write(row("aside", 1, "imported"));
        assertThat(rows()).contains(row("aside", 1, "imported"));
    }

    @Test
    void checkpointAndRowsBelongToOneStateOfOneCluster() {
        assertThat(store.head(MAPS).entry()).isNull();
        long before = System.currentTimeMillis();
        write(row("", 1, "checkpoint"), row("a", 1, "value"));

        SharedStore.Head head = store.head(MAPS);

        assertThat(head.entry()).isEqualTo(row("", 1, "checkpoint").entry());
        assertThat(head.millis()).isBetween(before - 1, System.currentTimeMillis() + 1);
        assertThat(store.digests(MAPS)).hasSize(1);
        assertThat(store.read(ScheduleReplica.NAME, ALL)).isEmpty();
        SharedStore other = open("SHOP");
        assertThat(other.head(MAPS).entry()).isNull();
        assertThat(other.read(MAPS, ALL)).isEmpty();
    }

    @Test
    void concurrentWritersLeaveTheGreatestVersions() throws Exception {
        int writers = 4;
        int rounds = 10;
        CyclicBarrier together = new CyclicBarrier(writers);
        List<Callable<Void>> nodes = new ArrayList<>();
        for (int writer = 1; writer <= writers; writer++) {
            SharedStore own = open("shop");
            int version = writer;
            nodes.add(() -> {
                for (int round = 0; round < rounds; round++) {
                    List<SharedRow> rows = new ArrayList<>();
                    for (int key = 0; key < 20; key++) {
                        // Half of them are new to all writers, and the others were written in the round before.
                        rows.add(row("key" + (10 * round + key), round * writers + version, "value"));
                    }
                    together.await(1, TimeUnit.MINUTES);
                    own.write(MAPS, rows, LIMIT);
                }
                return null;
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(writers);
        try {
            for (Future<Void> node : threads.invokeAll(nodes)) {
                node.get();
            }
        } finally {
            threads.shutdownNow();
        }

        assertThat(rows())
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 10 * rounds + 10)
                        .mapToObj(key -> row("key" + key, Math.min(key / 10 + 1, rounds) * writers, "value"))
                        .toList());
    }
}
