package io.barrel.p2p.test;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.testsupport.Seeds;
import io.barrel.testsupport.database.MemoryDatabase;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that lease all work and share a table, judged by what their application has recorded. */
@SuppressWarnings("NullAway.Init") // each test begins with its own seed
@Tag("long")
class AlwaysLeasedTests {

    private static final String TOPIC = "orders";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final MemoryDatabase database = new MemoryDatabase();
    private final Map<TestNode, SharedStoreView> views = new HashMap<>();
    private final Map<TestNode, Integer> indexes = new HashMap<>();
    private final Map<TestNode, Candidacy> candidacies = new HashMap<>();
    private final MemoryLeases leases = new MemoryLeases(database);
    private final List<Instant> ticks = new ArrayList<>();
    private final List<String> fired = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();
    private InMemoryCluster cluster;
    private SharedStoreView lastView;
    private int lastIndex;
    private List<String> contacts = List.of();
    private boolean packets;
    private boolean always = true;
    private Duration period = Duration.ofSeconds(1);
    private Job handler = occurrence -> fired.add(occurrence.job());
    private int sequence;

    private void begin(long seed, boolean withPackets) {
        packets = withPackets;
        cluster = TestCluster.builder(1)
                .seed(seed)
                .configure((node, index) -> {
                    if (index > 0) {
                        SharedStoreConfig store = new SharedStoreConfig(
                                () -> database.of(index),
                                Duration.ofMinutes(2),
                                () -> new SharedStoreConfig.Policy(null, true),
                                new SharedStoreView());
                        lastView = store.view();
                        lastIndex = index;
                        node.contactNodes(contacts)
                                .with(store)
                                .with(LeaseConfig.builder()
                                        .arbiter(leases.of(index))
                                        .always(always)
                                        .build());
                    }
                })
                .inMemory();
        database.wallMillis = cluster.clock()::millis;
        cluster.remove(cluster.node(0));
        for (int i = 0; i < 3; i++) {
            start();
        }
        advance(5);
    }

    @AfterEach
    void everythingHappenedOnce() {
        try {
            advance(60);
            assertThat(ticks).doesNotHaveDuplicates();
            assertThat(ticks.get(ticks.size() - 1))
                    .isAfter(cluster.clock().instant().minusSeconds(4));
            assertThat(fired).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(leaders()).isOne();
        } finally {
            cluster.close();
        }
    }

    private TestNode start() {
        contacts = packets ? cluster.nodes().stream().map(TestNode::contact).toList() : List.of();
        TestNode node = cluster.add();
        views.put(node, lastView);
        indexes.put(node, lastIndex);
        node.p2p()
                .schedules()
                .schedule(
                        "tick",
                        Recurrence.every(period),
                        JobOptions.builder().build(),
                        tick -> ticks.add(tick.scheduledFor()));
        node.p2p().reminders().handle(TOPIC, occurrence -> handler.run(occurrence));
        candidacies.put(node, node.p2p().leaders().campaign("rollup"));
        cluster.advanceUntil(() -> node.p2p().synchronization().status().hasBeenSynchronized(), PATIENCE);
        return node;
    }

    private long leaders() {
        return cluster.nodes().stream()
                .filter(node -> node.p2p().leaders().isLeader("rollup"))
                .count();
    }

    private void advance(int seconds) {
        for (int i = 0; i < 4 * seconds; i++) {
            cluster.advance(Duration.ofMillis(250));
            assertThat(leaders()).isLessThan(2);
        }
    }

    private void acknowledge(CompletionStage<?> write) {
        cluster.advanceUntil(write.toCompletableFuture()::isDone, PATIENCE);
        assertThat(write).isCompleted();
    }

    private String remind(TestNode node, int seconds) {
        String name = "order" + ++sequence;
        Instant due = cluster.clock().instant().truncatedTo(ChronoUnit.SECONDS).plusSeconds(seconds);
        acknowledge(node.p2p().reminders().schedule(TOPIC, name, Reminder.at(due)));
        expected.add(name);
        return name;
    }

    private void cancel(TestNode node, String name) {
        acknowledge(node.p2p().reminders().cancel(TOPIC, name));
        expected.remove(name);
    }

    private void remindEachSecond(int seconds) {
        for (int second = 1; second <= seconds; second++) {
            remind(cluster.nodes().get(0), second);
        }
    }

    private TestNode holder(String lease) {
        return cluster.nodes().stream()
                .filter(node -> leases.isHolder(lease, node))
                .findFirst()
                .orElseThrow();
    }

    private TestNode any(Random random) {
        return cluster.nodes().get(random.nextInt(cluster.nodes().size()));
    }

    /** A run whose end is not stored yet would be repeated, as after any crash. */
    private void awaitStored(TestNode node) {
        cluster.advanceUntil(() -> requireNonNull(views.get(node)).backlog().rows() == 0, PATIENCE);
    }

    static LongStream seeds() {
        return LongStream.range(0, Seeds.count(2));
    }

    @Test
    void topicMovesToTheNodeThatCanReadAReminder() {
        begin(1, true);
        List<Integer> attempts = new ArrayList<>();
        handler = occurrence -> {
            attempts.add(occurrence.attempt());
            if (attempts.size() < 3) {
                UnreadablePayloadException.refuse(occurrence);
            }
            fired.add(occurrence.job());
        };

        remind(cluster.nodes().get(0), 2);
        advance(60);

        assertThat(attempts).containsExactly(1, 1, 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("seeds")
    void workIsDoneOnceThroughStartsKillsAndRollingUpdates(long seed) {
        begin(seed, seed % 2 == 1);
        Random random = new Random(seed);
        Map<String, String> written = new HashMap<>();
        for (int step = 0; step < 25; step++) {
            remind(any(random), random.nextInt(20));
            String cancelled = remind(any(random), 6 + random.nextInt(20));
            advance(1);
            TestNode node = any(random);
            cancel(node, cancelled);
            String key = "key" + random.nextInt(10);
            acknowledge(DatabaseCluster.map(node).put(key, cancelled));
            written.put(key, cancelled);
            cluster.advance(Duration.ofMillis(1 + random.nextInt(1_000)));
            int fault = random.nextInt(4);
            if (fault == 0) {
                awaitStored(node);
                cluster.crash(node);
                cluster.remove(node);
                start();
            } else if (fault == 1) {
                start();
                acknowledge(node.p2p().retire());
                cluster.remove(node);
            }
            advance(random.nextInt(12));
        }
        advance(5);
        assertThat(cluster.isConnected()).isEqualTo(packets);
        assertThat(cluster.nodes()).map(DatabaseCluster::content).containsOnly(written);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void holderWithoutTheDatabaseBeginsNothingAndUndoesNothing(boolean withPackets) {
        begin(1, withPackets);
        for (String lease : List.of("reminder:orders", "job:tick", "reminder:orders")) {
            remindEachSecond(30);
            advance(3);
            TestNode holder = holder(lease);
            awaitStored(holder);
            database.unreachable = index -> index == requireNonNull(indexes.get(holder));
            advance(45);
            assertThat(fired).hasSameSizeAs(expected);
            database.unreachable = index -> false;
            advance(40);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedReminderIsRetriedWithoutDelay(boolean withPackets) {
        begin(1, withPackets);
        handler = occurrence -> {
            if (occurrence.attempt() < 3) {
                throw new IllegalStateException("not yet");
            }
            fired.add(occurrence.job());
        };
        remindEachSecond(1);
        advance(8);
        assertThat(fired).hasSize(1);
    }

    @Test
    void runThatTakesMinutesIsNotRepeatedByANodeThatCannotSeeIt() {
        begin(1, false);
        handler = occurrence -> {
            fired.add(occurrence.job());
            advance(120);
        };
        remindEachSecond(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void runThatIgnoresItsTimeoutIsRetriedElsewhere(boolean isJob) {
        begin(1, true);
        List<TestNode> runners = new ArrayList<>();
        List<TestNode> whileItHung = new ArrayList<>();
        JobOptions options = JobOptions.builder().timeout(Duration.ofSeconds(1)).build();
        for (TestNode node : cluster.nodes()) {
            Job work = occurrence -> {
                runners.add(node);
                if (runners.size() == 1) {
                    cluster.advanceUntil(Thread::interrupted, PATIENCE);
                    advance(90);
                    whileItHung.addAll(runners);
                }
            };
            if (isJob) {
                node.p2p().schedules().schedule("report", Recurrence.every(Duration.ofSeconds(5)), options, work);
            } else {
                node.p2p().reminders().handle("reports", Duration.ofSeconds(1), work);
            }
        }
        if (!isJob) {
            acknowledge(cluster.nodes()
                    .get(0)
                    .p2p()
                    .reminders()
                    .schedule("reports", "first", Reminder.in(Duration.ofSeconds(5))));
        }
        advance(10);
        assertThat(whileItHung).hasSizeGreaterThan(1);
    }

    @Test
    void cancellationCrossesAProvenSplitBetweenGroups() {
        begin(1, true);
        advance(5);
        TestNode holder = holder("reminder:orders");
        TestNode other = cluster.nodes().stream()
                .filter(node -> !node.equals(holder))
                .findFirst()
                .orElseThrow();
        remindEachSecond(90);
        cluster.partition(other);
        views.values().forEach(view -> view.setSplit(true));
        advance(40);
        cancel(other, expected.get(45));
        advance(20);
        cluster.heal();
    }

    @Test
    void nodesThatReachEachOtherDoNotPoll() {
        begin(1, true);
        advance(10);
        ReplicaEntry checkpoint = database.of(0).head(ScheduleReplica.NAME).entry();
        advance(60);
        assertThat(database.of(0).head(ScheduleReplica.NAME).entry())
                .as("the checkpoint, which each reconciliation writes")
                .isNotNull()
                .isEqualTo(checkpoint);
    }

    @Test
    void rollingUpdateTurnsItOnAndOff() {
        always = false;
        begin(1, true);
        for (boolean next : List.of(true, false)) {
            always = next;
            for (TestNode old : List.copyOf(cluster.nodes())) {
                remindEachSecond(15);
                start();
                advance(5);
                cluster.remove(old);
                advance(13);
                assertThat(fired).hasSameSizeAs(expected);
            }
        }
    }

    @Test
    void laterDefinitionHoldsWhileItsNodeRuns() {
        begin(1, false);
        period = Duration.ofSeconds(3);
        TestNode updated = start();
        advance(10);
        int before = ticks.size();
        advance(60);
        assertThat(ticks).hasSize(before + 20);
        cluster.remove(updated);
    }

    @Test
    void followerKnowsThatTheElectionIsDecided() {
        begin(1, false);
        advance(60);
        candidacies.values().forEach(candidacy -> acknowledge(candidacy.decided(Duration.ZERO)));
        assertThat(cluster.nodes())
                .allMatch(node ->
                        node.p2p().leaders().elections().get(0).vacancy().isZero());
    }

    @Test
    void successorOfANodeThatStopsBeginsAtOnceAndHasItsWrites() {
        begin(1, false);
        TestNode leader = holder("election:rollup");
        acknowledge(DatabaseCluster.map(leader).put("cursor", "7"));
        cluster.remove(leader);
        cluster.advanceUntil(() -> leaders() == 1, Duration.ofSeconds(3));
        assertThat(DatabaseCluster.content(holder("election:rollup"))).containsEntry("cursor", "7");
    }
}
