package io.barrel.p2p;

import static io.barrel.p2p.AcknowledgedWrites.keys;
import static io.barrel.p2p.Release.V_1538250;
import static io.barrel.p2p.Release.V_E3651F1;
import static io.barrel.p2p.StateNode.REMINDERS;
import static io.barrel.p2p.WriteLoad.MAP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.barrel.testsupport.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps and reminders on nodes of a release and of today, over QUIC on loopback, judged by what was acknowledged. */
@Tag("long")
class MixedClusterTests {

    private static final Logger LOG = LoggerFactory.getLogger(MixedClusterTests.class);

    private static final Duration AWAIT_TIMEOUT = Duration.ofMinutes(2);

    /** Long enough for each node to compare itself with another twice. */
    private static final Duration THREE_PERIODS = Duration.ofSeconds(3 * StateNodeProgram.ANTI_ENTROPY_SECONDS);

    private static final int TOMBSTONES = Integer.getInteger("mixed.tombstones", 10_000);

    /** A run with a number of its own also waits for what takes a minute. */
    private static final boolean MEASURING = Integer.getInteger("mixed.tombstones") != null;

    /** Keep-alives and digests fit into this. A thousand tombstones do not. */
    private static final long QUIET_BYTES_PER_PERIOD = 15_000;

    private static final List<String> TABLES = List.of(MAP, REMINDERS);

    private static final Map<Release, ReleasedCore> CORES = new EnumMap<>(Release.class);

    @TempDir
    Path base;

    /** Of all nodes. It begins in the past, because QUIC checks certificates with the clock of the system. */
    private final SkippingClock clock = new SkippingClock(Instant.now().minus(Duration.ofDays(3)));

    private final AcknowledgedWrites writes = new AcknowledgedWrites();
    private final List<StateNode> running = new ArrayList<>();
    private final LogCapture log = new LogCapture("io.barrel.p2p");

    @BeforeAll
    static void loadReleases(@TempDir Path directory) throws IOException {
        for (Release release : List.of(V_E3651F1, V_1538250)) {
            CORES.put(release, new ReleasedCore(release, directory));
        }
    }

    @AfterAll
    static void unloadReleases() throws IOException {
        for (ReleasedCore core : CORES.values()) {
            core.close();
        }
    }

    @AfterEach
    void stopAll() {
        log.close();
        running.forEach(StateNode::stop);
    }

    @ParameterizedTest(name = "from {0}, volumes: {1}")
    @CsvSource({"V_E3651F1, true", "V_E3651F1, false", "V_1538250, true", "V_1538250, false"})
    void rollingUpgradeUnderWritesLosesNothing(Release release, boolean volumes)
            throws InterruptedException, ExecutionException {
        List<StateNode> old =
                Stream.of("a", "b", "c").map(name -> startOld(release, name)).toList();
        awaitReady();
        TABLES.forEach(table -> writes.put(old.get(0), table, keys("key", 1_000), "before"));
        awaitAcknowledged();

        try (WriteLoad load = new WriteLoad(writes, old)) {
            for (StateNode node : old) {
                load.awaitRequests();
                if (volumes) {
                    load.drain(node);
                    stop(node);
                }
                StateNode successor = startNew(volumes ? node.name() : "new-" + node.name());
                await().atMost(AWAIT_TIMEOUT).until(successor::isReady);
                load.add(successor);
                if (!volumes) {
                    load.drain(node);
                    stop(node);
                }
            }
            load.awaitRequests();
        }

        awaitAcknowledged();
        assertNoWarnings();
    }

    @ParameterizedTest
    @EnumSource(from = "V_E3651F1")
    void newNodeHandsOverToAnOldOneThatHasJustJoined(Release release) {
        StateNode leaving = startNew("leaving");
        writes.put(leaving, MAP, keys("key", 10_000), "value");
        writes.put(leaving, REMINDERS, keys("key", 3_000), "payload");
        StateNode old = startOld(release, "old");
        await().atMost(AWAIT_TIMEOUT).pollInterval(Duration.ofMillis(5)).until(old::isReady);

        stop(leaving);

        awaitAcknowledged();
        assertNoWarnings();
        // A node of e3651f1 gives its disk only half a second when it stops.
        await().atMost(AWAIT_TIMEOUT).until(() -> old.entriesOnDisk() >= 13_000);
        stop(old);
        startOld(release, "old");
        awaitAcknowledged();
    }

    /**
     * Nodes of e3651f1 that once stopped together take each entry for removed that a node lacks which has forgotten a later
     * removal. Here that is a node with a past of its own.
     */
    @ParameterizedTest(name = "the new node runs meanwhile: {0}")
    @ValueSource(booleans = {true, false})
    void entriesThatOldNodesEraseAreRestoredFromANewOne(boolean meanwhile) {
        // A node of e3651f1 looks for removals to forget once a minute, so the timers of this one run faster.
        StateNode stranger = core(V_E3651F1).start("stranger", base.resolve("stranger"), List.of(), clock, 60);
        try {
            // Its past begins with its first write.
            AcknowledgedWrites.awaitEach(TABLES, table -> stranger.put(table, "own", "value"));
            StateNode first = startOld(V_E3651F1, "a");
            startOld(V_E3651F1, "b");
            startNew("new");
            awaitReady();
            TABLES.forEach(table -> writes.put(first, table, keys("key", 100), "value"));
            awaitAcknowledgedForThreePeriods();
            List.copyOf(running).forEach(this::stop);
            forgetARemoval(stranger);
        } finally {
            stranger.stop();
        }

        List<StateNode> old = List.of(startOld(V_E3651F1, "a"), startOld(V_E3651F1, "b"));
        if (meanwhile) {
            startNew("new");
        }
        awaitReady();
        startOld(V_E3651F1, "stranger");
        if (!meanwhile) {
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(old)
                            .flatMap(node -> TABLES.stream()
                                    .map(table -> node.snapshot(table).size())
                                    .toList())
                            .as("only the entry of the stranger")
                            .containsOnly(1));
            startNew("new");
        }

        awaitAcknowledgedForThreePeriods();
    }

    private void forgetARemoval(StateNode node) {
        for (String table : TABLES) {
            writes.put(node, table, List.of("own", "removed"), "value");
            writes.remove(node, table, List.of("removed"));
        }
        clock.skip(Duration.ofHours(3));
        await().atMost(AWAIT_TIMEOUT).until(() -> node.entriesOnDisk() == TABLES.size());
        // Its own time of day has run ahead with its timers.
        clock.skip(Duration.ofHours(3));
    }

    @Test
    void oldRemovalsTakeEffectOnAnOldNodeAndTheClusterGoesQuiet() {
        StateNode before = startNew("new");
        StateNode stale = startOld(V_E3651F1, "stale");
        awaitReady();
        List<String> removed = keys("removed", 50);
        for (String table : List.of(MAP, REMINDERS, "cleared")) {
            writes.put(stale, table, removed, "value");
            writes.put(stale, table, keys("kept", 50), "value");
        }
        awaitAcknowledged();
        stop(stale);
        TABLES.forEach(table -> writes.remove(before, table, removed));
        writes.clear(before, "cleared");
        writes.remove(before, MAP, keys("tombstone", TOMBSTONES));
        AcknowledgedWrites.awaitEach(keys("finished", TOMBSTONES / 25), before::fire);
        await().atMost(AWAIT_TIMEOUT).until(() -> before.unfinished() == 0);
        stop(before);
        clock.skip(Duration.ofDays(2));

        StateNode today = startNew("new");
        // Acknowledged once it has restored its entries. Until then it answers no peer.
        writes.put(today, MAP, List.of("kept0"), "again");
        StateNode empty = startOld(V_E3651F1, "empty");
        awaitAcknowledged();
        awaitQuiet(today);
        assertThat(today.entriesOnDisk()).isGreaterThan(TOMBSTONES + TOMBSTONES / 25);
        assertThat(empty.entriesOnDisk()).isEqualTo(100);
        assertThat(today.bytesTransferred()).isLessThan(200_000);

        StateNode returned = startOld(V_E3651F1, "stale");
        awaitReady();
        awaitAcknowledgedForThreePeriods();
        assertThat(returned.entriesOnDisk()).as("the 300 keys that it had").isLessThanOrEqualTo(300);
        if (MEASURING) {
            LOG.info("With the stale node: {} bytes a period", awaitTraffic(today, Long.MAX_VALUE));
            // It keeps the tombstones that it was sent for an hour, and then forgets them within a minute of real time.
            clock.skip(Duration.ofHours(2));
            awaitQuiet(today);
            assertAcknowledged();
        }
        assertNoWarnings();
    }

    private static void awaitQuiet(StateNode node) {
        long bytes = awaitTraffic(node, QUIET_BYTES_PER_PERIOD);
        LOG.info(
                "Quiet with {} entries on disk: {} bytes a period, {} since the start",
                node.entriesOnDisk(),
                bytes,
                node.bytesTransferred());
    }

    /** Waits until a node transfers fewer bytes in a period than a limit, on average over three, and returns how many. */
    private static long awaitTraffic(StateNode node, long limit) {
        AtomicLong total = new AtomicLong(node.bytesTransferred());
        return await().pollInterval(THREE_PERIODS)
                .atMost(AWAIT_TIMEOUT)
                .until(
                        () -> {
                            long now = node.bytesTransferred();
                            return (now - total.getAndSet(now)) / 3;
                        },
                        bytes -> bytes < limit);
    }

    @ParameterizedTest
    @EnumSource(from = "V_E3651F1")
    void upgradeIsTakenBackAndDoneAgain(Release release) {
        StateNode stale = startOld(release, "stale");
        StateNode first = startNew("node");
        awaitReady();
        TABLES.forEach(table -> writes.put(first, table, keys("key", 100), "value"));
        awaitAcknowledged();
        stop(stale);
        TABLES.forEach(table -> writes.remove(first, table, keys("key", 40)));
        stop(first);
        clock.skip(Duration.ofDays(2));

        // The first 40 tombstones are archived now, the next 10 are recent.
        StateNode today = startNew("node");
        TABLES.forEach(table -> writes.remove(today, table, keys("key", 50).subList(40, 50)));
        for (int size : List.of(1_000, 5_000, 60_000)) {
            writes.put(today, MAP, keys(size + " bytes ", 5), "x".repeat(size));
        }
        today.declareJob();
        List<Instant> runs = await().atMost(AWAIT_TIMEOUT).until(today::jobRuns, times -> !times.isEmpty());
        stop(today);

        StateNode old = startOld(release, "node");
        awaitAcknowledged();
        await().atMost(AWAIT_TIMEOUT).until(() -> old.jobRuns().containsAll(runs));
        for (String table : TABLES) {
            writes.put(old, table, keys("key", 10), "over an archived tombstone");
            writes.put(old, table, keys("more", 10), "value");
            writes.remove(old, table, keys("key", 60).subList(50, 60));
        }
        writes.put(old, MAP, keys("5000 bytes ", 2), "y".repeat(50_000));
        writes.remove(old, MAP, keys("60000 bytes ", 2));
        stop(old);

        StateNode again = startNew("node");
        awaitAcknowledged();
        await().atMost(AWAIT_TIMEOUT).until(() -> again.jobRuns().containsAll(runs));
        // It still has the entries that only the archived tombstones remove.
        startOld(release, "stale");
        awaitReady();
        awaitAcknowledged();
        assertNoWarnings();
    }

    private static ReleasedCore core(Release release) {
        return Objects.requireNonNull(CORES.get(release));
    }

    /** Starts a node of a release, which joins the node that started last, if one runs. A name keeps its directory. */
    private StateNode startOld(Release release, String name) {
        return add(core(release).start(name, base.resolve(name), contacts(), clock, 1));
    }

    private StateNode startNew(String name) {
        return add(new StateNodeProgram(name, base.resolve(name), contacts(), clock, 1));
    }

    private List<String> contacts() {
        return running.isEmpty()
                ? List.of()
                : List.of(running.get(running.size() - 1).contact());
    }

    private StateNode add(StateNode node) {
        running.add(node);
        return node;
    }

    private void stop(StateNode node) {
        running.remove(node);
        node.stop();
    }

    private void awaitReady() {
        await().atMost(AWAIT_TIMEOUT).until(() -> running.stream().allMatch(StateNode::isReady));
    }

    private void awaitAcknowledged() {
        await().atMost(AWAIT_TIMEOUT).untilAsserted(this::assertAcknowledged);
    }

    private void awaitAcknowledgedForThreePeriods() {
        await().during(THREE_PERIODS).atMost(AWAIT_TIMEOUT).untilAsserted(this::assertAcknowledged);
    }

    private void assertNoWarnings() {
        // Whether a transport closes within half a second depends on the machine's load.
        assertThat(log.warnings()).allMatch(warning -> warning.startsWith("The transport was not closed in time"));
        assertThat(log.messages(Level.ERROR)).isEmpty();
    }

    private void assertAcknowledged() {
        running.forEach(writes::assertHeldBy);
    }
}
