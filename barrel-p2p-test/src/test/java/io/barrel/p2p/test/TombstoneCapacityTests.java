package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.store.SyncStatus;
import io.barrel.testsupport.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Full nodes with small heaps under virtual time: what becomes of tombstones and expired values when room is short. */
@Tag("long")
@Tag("extended")
class TombstoneCapacityTests {

    /** For 600 kB of data. About 300 tombstones fit into their own part, and 1,350 more into that of the data. */
    private static final long HEAP = 1_500_000;

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int BATCH = 10;

    private final DatabaseCluster cluster = new DatabaseCluster(1, Duration.ofDays(10));
    private final InMemoryCluster nodes = cluster.nodes;

    @AutoClose
    private final LogCapture log = new LogCapture("io.barrel.p2p.Problems");

    enum Kind {
        MAP,
        TOPIC
    }

    @BeforeEach
    void open() {
        cluster.killAll();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void purgeDuringAPartitionHoldsAndReleasesTheCapacity(Kind kind) {
        TestNode a = start(HEAP, false);
        TestNode b = start(HEAP, false);
        add(kind, a, "sessions", 100);
        nodes.partition(b);
        remove(kind, a, "sessions", 1_500);
        nodes.advance(Duration.ofMinutes(15));
        heal();
        nodes.advance(Duration.ofMinutes(10));

        assertThat(nodes.nodes()).allSatisfy(node -> {
            assertThat(size(kind, node, "sessions")).isZero();
            assertThat(status(node).tombstones()).isLessThan(500);
        });
        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void purgeBeyondTheCapacitySparesOthersAndIsReportedOnce(Kind kind) {
        TestNode a = start(HEAP, false);
        TestNode b = start(HEAP, false);
        add(kind, a, "access", 20);
        add(kind, a, "kept", 20);
        nodes.partition(b);
        nodes.advance(MINUTE);
        remove(kind, a, "access", 20);
        remove(kind, a, "sessions", 3_000);
        nodes.advance(MINUTE);
        String horizon = status(a).horizon().orElseThrow().toString();
        assertThat(status(a).missedRemovals().orElseThrow()).contains(horizon);
        assertThat(status(a).droppedEarly()).isEqualTo(3_020 - status(a).tombstones());
        List<String> warnings = warnings();
        heal();

        assertThat(nodes.nodes()).allSatisfy(node -> {
            assertThat(size(kind, node, "access")).isZero();
            assertThat(size(kind, node, "kept")).isEqualTo(20);
        });
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("horizon", b.name().value());
        nodes.advance(Duration.ofMinutes(70));
        assertThat(status(a).missedRemovals()).isEmpty();
    }

    @Test
    void purgeDuringARestartHoldsAndReleasesTheCapacityWithinAnHour() {
        TestNode a = start(HEAP, false);
        TestNode restarts = start(HEAP, false);
        TestNode leaves = start(HEAP, false);
        add(Kind.MAP, a, "sessions", 100);
        nodes.remove(leaves);
        nodes.stop(restarts);
        remove(Kind.MAP, a, "sessions", 1_500);
        nodes.advance(Duration.ofMinutes(15));
        nodes.restart(restarts);
        heal();
        nodes.advance(Duration.ofMinutes(65));

        assertThat(nodes.nodes()).allSatisfy(node -> {
            assertThat(size(Kind.MAP, node, "sessions")).isZero();
            assertThat(status(node).setAside()).isZero();
            assertThat(status(node).tombstones()).isLessThan(500);
        });
        assertThat(warnings()).isEmpty();
    }

    @Test
    void shortPauseDuringAPartitionSetsNothingAsideAfterAPurgeOnTheOtherSide() {
        TestNode stays = start(HEAP, false);
        TestNode leaves = start(HEAP, false);
        TestNode purges = start(HEAP, false);
        nodes.partition(purges);
        nodes.advance(MINUTE);
        add(Kind.MAP, leaves, "orders", 20);
        nodes.remove(leaves);
        nodes.pause(stays);
        nodes.advance(Duration.ofSeconds(5));
        nodes.resume(stays);
        nodes.advance(MINUTE);
        remove(Kind.MAP, purges, "sessions", 3_000);

        heal();

        assertThat(nodes.nodes())
                .allSatisfy(node -> assertThat(size(Kind.MAP, node, "orders")).isEqualTo(20));
    }

    @Test
    void shortRestartDuringAPartitionKeepsEverythingAfterAPurgeOnTheOtherSideAndSaysSo() {
        try (LogCapture syncLog = new LogCapture("io.barrel.p2p.engine.SyncLog")) {
            TestNode stays = restartDuringAPartitionWithAPurge(Duration.ofMinutes(50));

            assertThat(nodes.nodes())
                    .allSatisfy(
                            node -> assertThat(size(Kind.MAP, node, "orders")).isEqualTo(20));
            assertThat(status(stays).setAside()).isZero();
            assertThat(syncLog.events())
                    .filteredOn(line -> line.getLevel() == Level.WARN)
                    .map(ILoggingEvent::getFormattedMessage)
                    .filteredOn(line -> line.contains("may have come back"))
                    .hasSize(1);
        }
    }

    @Test
    void longDowntimeDuringAPartitionSavesAndCountsWhatAPurgeOnTheOtherSidePutsInDoubt() {
        TestNode stays = restartDuringAPartitionWithAPurge(Duration.ofMinutes(70));

        assertThat(DatabaseCluster.setAside(stays)).hasSize(20);
        assertThat(status(stays).setAside()).isEqualTo(20);
    }

    /** Returns the node that has restarted, twice, with the only copy of 20 entries. */
    private TestNode restartDuringAPartitionWithAPurge(Duration downtime) {
        TestNode stays = start(HEAP, false);
        TestNode leaves = start(HEAP, false);
        TestNode purges = start(HEAP, false);
        nodes.partition(purges);
        nodes.advance(MINUTE);
        add(Kind.MAP, leaves, "orders", 20);
        nodes.remove(leaves);

        nodes.stop(stays);
        nodes.advance(downtime);
        nodes.restart(stays);
        nodes.advance(MINUTE);
        nodes.restart(stays);
        nodes.advance(MINUTE);
        remove(Kind.MAP, purges, "sessions", 3_000);
        heal();
        return stays;
    }

    @Test
    void nodeThatWasFullAndWentOnAloneIsNoOtherCluster() {
        TestNode complete = start(100 * HEAP, false);
        TestNode small = start(HEAP, false);
        each(160, key -> map(complete, "carts").put(key, "v".repeat(5_000)));
        nodes.advance(Duration.ofMinutes(70));
        assertThat(size(Kind.MAP, small, "carts")).isLessThan(160);

        nodes.stop(complete);
        remove(Kind.MAP, small, "carts", 160);
        nodes.advance(Duration.ofMinutes(70));
        nodes.restart(complete);
        heal();

        assertThat(size(Kind.MAP, complete, "carts")).isZero();
        assertThat(status(complete).setAside()).isZero();
        assertThat(log.events()).map(ILoggingEvent::getFormattedMessage).noneMatch(line -> line.contains("merge"));
    }

    @Test
    void whatAFormerlyFullNodeLacksIsNotTakenForRemoved() {
        TestNode complete = start(100 * HEAP, false);
        TestNode small = start(HEAP, false);
        each(140, key -> map(complete, "carts").put(key, "v".repeat(5_000)));
        TestNode writer = start(100 * HEAP, false);
        each(20, key -> map(writer, "orders").put(key, "v".repeat(5_000)));
        nodes.remove(writer);
        assertThat(size(Kind.MAP, small, "orders")).isLessThan(20);

        nodes.stop(complete);
        remove(Kind.MAP, small, "carts", 3_000);
        nodes.advance(Duration.ofMinutes(5));
        nodes.restart(complete);
        heal();

        assertThat(size(Kind.MAP, complete, "orders")).isEqualTo(20);
    }

    @Test
    void borrowedCapacitySurvivesARestartAndYieldsToValues() {
        TestNode a = start(HEAP, false);
        nodes.partition(start(HEAP, false));
        nodes.advance(MINUTE);
        remove(Kind.TOPIC, a, "orders", 1_500);
        nodes.restart(a);
        nodes.advance(Duration.ofMinutes(5));
        assertThat(status(a).tombstones()).isEqualTo(1_500);

        each(100, key -> map(a, "carts").put(key, "v".repeat(5_000)));

        assertThat(status(a).tombstones()).isLessThan(600);
    }

    @ParameterizedTest
    @EnumSource
    void healthyNodesThatDropDifferentTombstonesGoQuietWithoutAWarning(Kind kind) {
        TestNode small = start(HEAP, false);
        start(2 * HEAP, false);
        start(100 * HEAP, false);
        nodes.advance(MINUTE);
        long atRest = bytesInTwoMinutes();
        remove(kind, small, "sessions", 3_000);
        nodes.advance(Duration.ofMinutes(4));

        assertThat(bytesInTwoMinutes()).isLessThan(atRest * 3 / 2);
        assertThat(status(small).horizon()).isPresent();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void databaseGoesQuietAndKeepsTheTombstonesOfOtherMaps() {
        TestNode small = start(HEAP, true);
        start(2 * HEAP, true);
        start(100 * HEAP, true);
        remove(Kind.MAP, small, "access", 10);
        remove(Kind.MAP, small, "sessions", 1_500);
        nodes.advance(Duration.ofMinutes(5));
        reconcileInTurn();
        reconcileInTurn();
        int read = cluster.database.pagesRead;
        reconcileInTurn();

        assertThat(cluster.database.pagesRead).isEqualTo(read);
        assertThat(cluster.database
                        .of(0)
                        .read(
                                MapsReplica.NAME,
                                IntStream.range(0, 4_096).boxed().toList()))
                .filteredOn(row -> row.entry().key().toStringUtf8().startsWith("access"))
                .hasSize(10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void expiredValuesOfReusedKeysFreeCapacityAtOnceAndOlderOnesStayAway(boolean database) {
        TestNode a = start(HEAP, database);
        TestNode b = start(HEAP, database);
        add(Kind.MAP, a, "early", 50);
        each(50, key -> map(a, "late").put(key, "v", Duration.ofDays(30)));
        nodes.stop(b);
        for (String name : List.of("early", "late", "early", "late")) {
            each(50, key -> map(a, name).put(key, "v".repeat(8_000), MINUTE));
            nodes.advance(MINUTE);
        }
        assertThat(status(a).bytes()).isZero();
        nodes.advance(Duration.ofMinutes(3));
        assertThat(cluster.database.of(0).digests(MapsReplica.NAME)).allMatch(bucket -> bucket.bytes() < 8_000);
        nodes.restart(b);
        heal();

        assertThat(nodes.nodes())
                .allSatisfy(node -> assertThat(status(node).bytes()).isZero());
    }

    private TestNode start(long heap, boolean database) {
        cluster.heap = heap;
        return cluster.ready(database);
    }

    private void reconcileInTurn() {
        for (TestNode node : nodes.nodes()) {
            cluster.database.unreachable = index -> index != cluster.index(node);
            nodes.advance(Duration.ofMinutes(3));
        }
        cluster.database.unreachable = index -> false;
    }

    private void heal() {
        nodes.heal();
        nodes.advanceUntil(nodes::isConnected, Duration.ofMinutes(10));
        nodes.advance(MINUTE);
    }

    private void add(Kind kind, TestNode node, String name, int count) {
        each(
                count,
                key -> kind == Kind.MAP
                        ? map(node, name).put(key, "v")
                        : node.p2p().reminders().schedule(name, key, Reminder.in(Duration.ofDays(5))));
    }

    private void remove(Kind kind, TestNode node, String name, int count) {
        each(
                count,
                key -> kind == Kind.MAP
                        ? map(node, name).remove(key)
                        : node.p2p().reminders().cancel(name, key));
    }

    private void each(int count, Function<String, CompletionStage<?>> change) {
        for (int from = 0; from < count; from += BATCH) {
            cluster.acknowledge(CompletableFuture.allOf(IntStream.range(from, from + BATCH)
                    .mapToObj(i -> change.apply("k".repeat(200) + i).toCompletableFuture())
                    .toArray(CompletableFuture[]::new)));
            nodes.advance(Duration.ofMillis(50));
        }
        nodes.advance(Duration.ofSeconds(1));
    }

    private static int size(Kind kind, TestNode node, String name) {
        return kind == Kind.MAP
                ? map(node, name).size()
                : node.p2p().reminders().list(name).size();
    }

    private static ReplicatedMap<String, String> map(TestNode node, String name) {
        return node.p2p().maps().map(name, MapFormat.TEXT, MapFormat.TEXT);
    }

    private static SyncStatus status(TestNode node) {
        return node.p2p().synchronization().status();
    }

    private long bytesInTwoMinutes() {
        long before = bytesSent();
        nodes.advance(Duration.ofMinutes(2));
        return bytesSent() - before;
    }

    private long bytesSent() {
        return nodes.nodes().stream()
                .mapToLong(node -> node.p2p().transport().bytesSent())
                .sum();
    }

    private List<String> warnings() {
        return log.events().stream()
                .filter(line -> line.getLevel().isGreaterOrEqual(Level.WARN))
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.contains("tombstones"))
                .toList();
    }
}
