package io.barrel.p2p;

import static io.barrel.p2p.AcknowledgedWrites.keys;
import static io.barrel.p2p.StateNode.REMINDERS;
import static io.barrel.p2p.WriteLoad.MAP;
import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.internal.client.schedule.HeldReminder;
import io.barrel.p2p.internal.client.schedule.PreparedReminders;
import io.barrel.p2p.internal.client.schedule.PreparedReminders.Change;
import io.barrel.p2p.internal.client.schedule.PreparedReminders.Prepared;
import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.internal.state.reminder.ReminderHold;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.testsupport.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes of the previous release and of today, over QUIC on loopback, judged by what was acknowledged. */
@Tag("long")
class MixedClusterTests {

    private static final List<String> TABLES = List.of(MAP, REMINDERS);

    @TempDir
    Path base;

    /** Of all nodes. It begins in the past, because QUIC checks certificates with the clock of the system. */
    private final SkippingClock clock = new SkippingClock(Instant.now().minus(Duration.ofDays(3)));

    private final AcknowledgedWrites writes = new AcknowledgedWrites();
    private final List<StateNode> running = new ArrayList<>();
    private final LogCapture log = new LogCapture("io.barrel.p2p");
    private ReleasedCore released;

    @BeforeEach
    void loadRelease() throws IOException {
        released = new ReleasedCore(base.resolve("core"));
    }

    @AfterEach
    void stopAll() throws IOException {
        log.close();
        running.forEach(StateNode::stop);
        released.close();
    }

    @ParameterizedTest(name = "volumes: {0}")
    @ValueSource(booleans = {true, false})
    void rollingUpgradeUnderWritesLosesNothing(boolean volumes) throws InterruptedException, ExecutionException {
        List<StateNode> old = Stream.of("a", "b", "c").map(this::startOld).toList();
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
                await().atMost(LONG_AWAIT_TIMEOUT).until(successor::isReady);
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

    @Test
    void newNodeHandsOverToAnOldOneThatHasJustJoined() {
        StateNode leaving = startNew("leaving");
        writes.put(leaving, MAP, keys("key", 10_000), "value");
        writes.put(leaving, REMINDERS, keys("key", 3_000), "payload");
        StateNode old = startOld("old");
        await().atMost(LONG_AWAIT_TIMEOUT).pollInterval(Duration.ofMillis(5)).until(old::isReady);

        stop(leaving);

        awaitAcknowledged();
        assertNoWarnings();
        stop(old);
        startOld("old");
        awaitAcknowledged();
    }

    @Test
    void upgradeIsRolledBackAndRepeated() {
        StateNode stale = startOld("stale");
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
        today.declareJob(id -> {});
        List<Instant> runs = await().atMost(LONG_AWAIT_TIMEOUT).until(today::jobRuns, times -> !times.isEmpty());
        stop(today);

        StateNode old = startOld("node");
        awaitAcknowledged();
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> old.jobRuns().containsAll(runs));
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
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> again.jobRuns().containsAll(runs));
        // It still has the entries that only the archived tombstones remove.
        startOld("stale");
        awaitReady();
        awaitAcknowledged();
        assertNoWarnings();
    }

    @Test
    void failedAttemptsAreRetriedOnTheOtherRelease() {
        Set<String> done = ConcurrentHashMap.newKeySet();
        startOld("old");
        StateNodeProgram today = startNew("new");
        for (StateNode node : running) {
            node.handle("orders", name -> {
                if (name.startsWith(node.name())) {
                    throw new IllegalStateException("this release cannot handle " + name);
                }
                done.add(name);
            });
        }
        awaitReady();

        Stream.concat(keys("old", 20).stream(), keys("new", 20).stream())
                .map(name -> today.node.reminders().schedule("orders", name, Reminder.in(Duration.ZERO)))
                .forEach(scheduled -> assertThat(scheduled).succeedsWithin(LONG_AWAIT_TIMEOUT));

        await().atMost(LONG_AWAIT_TIMEOUT).untilAsserted(() -> assertThat(done).hasSize(40));
    }

    @Test
    void oldNodeKeepsAHeldReminderBackAndObeysItsReleaseAndItsUndo() {
        Set<String> fired = ConcurrentHashMap.newKeySet();
        startOld("old").handle("orders", fired::add);
        Reminders reminders = startNew("new").node.reminders();
        PreparedReminders transaction = ((RemindersClient) reminders).prepared();
        awaitReady();
        Reminder now = Reminder.in(Duration.ZERO);
        Map<String, Runnable> ends = new HashMap<>();
        for (String name : List.of("committed", "rolled back", "in doubt")) {
            Change change = new Change("orders", name, now);
            Prepared prepared = transaction.prepare(change, null);
            HeldReminder held = transaction.hold(change, prepared);
            assertThat(held.stored()).succeedsWithin(LONG_AWAIT_TIMEOUT).isEqualTo(true);
            held.close();
            ends.put(
                    name,
                    name.equals("committed")
                            ? () -> transaction.apply(change, prepared).join()
                            : () -> held.undo().join());
        }
        reminders.schedule("orders", "later", Reminder.in(Duration.ofSeconds(1)));
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> fired.contains("later"));
        assertThat(fired).containsExactly("later");

        Objects.requireNonNull(ends.get("rolled back")).run();
        Objects.requireNonNull(ends.get("committed")).run();
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> fired.contains("committed"));
        assertThat(fired).hasSize(2);
        clock.skip(Duration.ofMillis(ReminderHold.MILLIS));

        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> fired.contains("in doubt"));
        assertThat(fired).doesNotContain("rolled back");
    }

    @Test
    void upgradeThatTurnsTheScopeOnKeepsOneLeaderAndRunsNoTickTwiceThereAndBack() {
        List<String> runs = new CopyOnWriteArrayList<>();
        List<BooleanSupplier> candidates = new ArrayList<>();
        for (String name : List.of("old", "scoped", "back")) {
            StateNode node = name.equals("scoped")
                    ? add(new StateNodeProgram(name, base.resolve(name), contacts(), clock, true))
                    : startOld(name);
            node.declareJob(runs::add);
            candidates.add(node.campaign());
            if (running.size() > 1) {
                awaitReady();
                awaitWork(candidates, runs);
                stop(running.get(0));
            }
            awaitWork(candidates, runs);
        }
        assertThat(runs).doesNotHaveDuplicates();
    }

    /** Waits for three more ticks, and for a leader. There are never two. */
    private static void awaitWork(List<BooleanSupplier> candidates, List<String> runs) {
        int before = runs.size();
        await().atMost(LONG_AWAIT_TIMEOUT).pollInterval(Duration.ofMillis(20)).until(() -> {
            long leaders =
                    candidates.stream().filter(BooleanSupplier::getAsBoolean).count();
            assertThat(leaders).isLessThan(2);
            return leaders == 1 && runs.size() >= before + 3;
        });
    }

    @Test
    void filesAndFailuresPassInBothDirections() throws IOException {
        StateNode old = startOld("old");
        StateNode today = startNew("new");
        awaitReady();

        assertTransfer(old, today);
        assertTransfer(today, old);
    }

    private void assertTransfer(StateNode from, StateNode to) throws IOException {
        Path directory = base.resolve("files-" + to.name());
        to.acceptFiles(directory);
        from.sendFile(to, "report");
        assertThat(directory.resolve("report")).hasContent("report");
        assertThatIOException()
                .isThrownBy(() -> from.sendFile(to, "report"))
                .withMessageContaining("its handler threw an exception;");
    }

    /** Starts a released node, which joins the node that started last, if one runs. A name keeps its directory. */
    private StateNode startOld(String name) {
        return add(released.start(name, base.resolve(name), contacts(), clock));
    }

    private StateNodeProgram startNew(String name) {
        return add(new StateNodeProgram(name, base.resolve(name), contacts(), clock, false));
    }

    private List<String> contacts() {
        return running.isEmpty()
                ? List.of()
                : List.of(running.get(running.size() - 1).contact());
    }

    private <N extends StateNode> N add(N node) {
        running.add(node);
        return node;
    }

    private void stop(StateNode node) {
        running.remove(node);
        node.stop();
    }

    private void awaitReady() {
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> running.stream().allMatch(StateNode::isReady));
    }

    private void awaitAcknowledged() {
        await().atMost(LONG_AWAIT_TIMEOUT).untilAsserted(this::assertAcknowledged);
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
