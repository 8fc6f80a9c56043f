package io.barrel.p2p.test;

import static io.barrel.p2p.test.DatabaseCluster.content;
import static io.barrel.p2p.test.DatabaseCluster.map;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.engine.AdoptionConfig;
import io.barrel.p2p.internal.io.disk.DataOwner;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.database.MemoryDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What becomes of a node that starts with a database and finds its peers in the registry. The tests judge by the rows
 * that are written, the jobs that run and the time until the node is synchronized.
 */
@Tag("long")
@Tag("extended")
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4})
class RegisteredStartTests {

    private static final String COOKIE = "production";
    private static final String OTHER_COOKIE = "laptop";
    private static final Map<String, String> STORED = Map.of("price", "10");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @AutoClose
    private final DatabaseCluster cluster;

    private final MemoryDatabase database;
    private final List<Run> runs = new ArrayList<>();

    private record Run(NodeId node, Instant tick) {}

    RegisteredStartTests(long seed) {
        cluster = new DatabaseCluster(seed, Duration.ofDays(10));
        cluster.killAll();
        database = cluster.database;
    }

    @Test
    void firstNodeIsSynchronizedAtOnce() {
        TestNode first = start(database, COOKIE);

        awaitSynchronized(1, first);

        assertThat(database.registered()).containsExactly(first.name());
        assertJobRunsOnceOn(first);
    }

    @Test
    void nodesThatStartTogetherFormOneCluster() {
        TestNode[] all = Stream.generate(() -> start(database, COOKIE)).limit(4).toArray(TestNode[]::new);

        awaitSynchronized(3, all);

        assertJobRunsOnceOn(all);
        assertThat(cluster.nodes.isConnected()).isTrue();
        assertThat(database.registered()).hasSize(4);
        assertThat(runs).extracting(Run::tick).doesNotHaveDuplicates();
    }

    @Test
    void nodeWithAnotherCookieWritesNoRowAndRunsNoJob() {
        TestNode[] serving = serving();
        long rows = database.rows();

        TestNode laptop = start(database, OTHER_COOKIE);
        CompletionStage<?> early = map(laptop).put("early", "1");
        cluster.nodes.advance(MINUTE);

        assertThat(cluster.failure(early)).isNotNull();
        assertThat(cluster.failure(map(laptop).put("late", "1"))).isNotNull();
        assertThat(isSynchronized(laptop)).isFalse();
        assertThat(database.rows()).isEqualTo(rows);
        assertThat(database.registered()).isEqualTo(Set.of(serving[0].name(), serving[1].name()));
        assertThat(runs).extracting(Run::node).doesNotContain(laptop.name());
        assertJobRunsOnceOn(serving);
    }

    @Test
    void nodesWithAnotherCookieAreRefusedAlsoIfTheyAreMore() {
        TestNode[] serving = serving();

        List<TestNode> others =
                Stream.generate(() -> start(database, OTHER_COOKIE)).limit(3).toList();
        cluster.nodes.advance(MINUTE);

        assertThat(others).noneMatch(RegisteredStartTests::isSynchronized);
        assertJobRunsOnceOn(serving);
    }

    @Test
    void refusedNodeDoesNotTakeOverAfterTheClusterHasStopped() {
        TestNode[] serving = serving();
        TestNode other = start(database, OTHER_COOKIE);
        cluster.nodes.advance(MINUTE);

        Stream.of(serving).forEach(cluster.nodes::remove);
        cluster.nodes.advance(Duration.ofMinutes(30));
        assertThat(isSynchronized(other)).isFalse();

        TestNode owner = start(database, COOKIE);
        awaitSynchronized(20, owner);
        assertThat(content(owner)).isEqualTo(STORED);
        assertJobRunsOnceOn(owner);
    }

    @Test
    void nodeOnCopyOfTheDatabaseRunsApartFromTheOriginal() {
        TestNode[] serving = serving();
        MemoryDatabase copy = database.copy();
        long rows = database.rows();

        TestNode staging = start(copy, COOKIE);

        awaitSynchronized(1, staging);
        cluster.acknowledge(map(staging).put("staging", "1"));
        cluster.nodes.advance(MINUTE);
        assertThat(staging.activePeers()).isEmpty();
        assertThat(content(staging)).containsOnlyKeys("price", "staging");
        assertThat(content(serving[0])).isEqualTo(STORED);
        assertThat(database.rows()).isEqualTo(rows);
        assertThat(copy.rows()).isEqualTo(rows + 1);
        assertThat(runs).extracting(Run::node).contains(staging.name());
    }

    @Test
    void nodeThatAdoptsACopyStartsWhenTheCopiedRowsAreNotRenewed() {
        TestNode[] serving = serving();
        AuthConfig former = AuthConfig.builder().cookie(Cookie.of(COOKIE)).build();
        cluster.adoption = AdoptionConfig.of(DataOwner.of("default", former).id());

        TestNode staging = start(database.copy(), OTHER_COOKIE);
        cluster.nodes.advance(Duration.ofSeconds(15));

        assertThat(isSynchronized(staging)).isFalse();
        awaitSynchronized(25, staging);
        assertThat(content(staging)).isEqualTo(STORED);
        cluster.acknowledge(map(staging).put("staging", "1"));
        assertThat(content(serving[0])).isEqualTo(STORED);
    }

    @Test
    void nodeThatStartsDuringOutageWaitsForTheDatabase() {
        TestNode[] serving = serving();
        database.unreachable = node -> true;

        TestNode newcomer = start(database, COOKIE);
        assertJobRunsOnceOn(serving);
        cluster.nodes.advance(MINUTE);

        assertThat(isSynchronized(newcomer)).isFalse();
        assertThat(runs).extracting(Run::node).doesNotContain(newcomer.name());
        database.unreachable = node -> false;
        awaitSynchronized(15, newcomer);
        assertThat(content(newcomer)).isEqualTo(STORED);
        assertJobRunsOnceOn(serving[0], serving[1], newcomer);
    }

    @Test
    void nodesThatStartTogetherDuringOutageFormOneClusterAfterIt() {
        Stream.of(serving()).forEach(cluster.nodes::remove);
        runs.clear();
        database.unreachable = node -> true;

        TestNode[] all = Stream.generate(() -> start(database, COOKIE)).limit(3).toArray(TestNode[]::new);
        cluster.nodes.advance(MINUTE);

        assertThat(all).noneMatch(RegisteredStartTests::isSynchronized);
        assertThat(runs).isEmpty();
        database.unreachable = node -> false;
        awaitSynchronized(20, all);
        assertThat(all).extracting(DatabaseCluster::content).containsOnly(STORED);
        assertJobRunsOnceOn(all);
    }

    @Test
    void nodeWaitsForMembersThroughShortOutageOfTheirDatabase() {
        TestNode[] serving = serving();
        int last = cluster.index(serving[1]);
        database.unreachable = node -> node <= last;

        TestNode newcomer = start(database, COOKIE);
        cluster.nodes.advance(Duration.ofSeconds(20));

        assertThat(isSynchronized(newcomer)).isFalse();
        assertThat(newcomer.activePeers()).isEmpty();
        database.unreachable = node -> false;
        awaitSynchronized(15, newcomer);
        assertJobRunsOnceOn(serving[0], serving[1], newcomer);
        assertThat(runs).extracting(Run::tick).doesNotHaveDuplicates();
    }

    @Test
    void nodesServeFromTheTablesBesideMembersThatHaveLostTheirDatabase() {
        TestNode[] serving = serving();
        int last = cluster.index(serving[1]);
        database.unreachable = node -> node <= last;

        TestNode first = start(database, COOKIE);
        awaitSynchronized(60, first);
        TestNode second = start(database, COOKIE);
        awaitSynchronized(5, second);

        assertThat(content(second)).isEqualTo(STORED);
        assertJobRunsOnceOn(serving);
        assertThat(runs).extracting(Run::tick).doesNotHaveDuplicates();

        Stream.of(serving).forEach(cluster::kill);
        assertJobRunsOnceOn(first, second);
    }

    @Test
    void nodeWithAnotherCookieWritesNoRowWhileTheClusterIsSlowToAnswer() {
        TestNode[] serving = serving();
        long rows = database.rows();
        Stream.of(serving).forEach(cluster.nodes::pause);

        TestNode other = start(database, OTHER_COOKIE);
        CompletionStage<?> early = map(other).put("early", "1");
        cluster.nodes.advance(Duration.ofSeconds(15));
        Stream.of(serving).forEach(cluster.nodes::resume);

        assertThat(cluster.failure(early)).isNotNull();
        assertThat(database.rows()).isEqualTo(rows);
    }

    @Test
    void killedNodeJoinsAgainAtOnce() {
        TestNode[] serving = serving();
        cluster.nodes.crash(serving[0]);
        cluster.acknowledge(map(serving[1]).put("meanwhile", "1"));

        cluster.restartRegistered(serving[0]);

        awaitSynchronized(1, serving[0]);
        assertThat(content(serving[0])).containsOnlyKeys("price", "meanwhile");
        assertJobRunsOnceOn(serving);
    }

    @Test
    void onlyNodeThatRestartsAfterStopOfAllIsSynchronizedAtOnce() {
        TestNode[] serving = serving();
        Stream.of(serving).forEach(cluster.nodes::stop);
        assertThat(database.registered()).isEmpty();

        cluster.restartRegistered(serving[0]);

        awaitSynchronized(1, serving[0]);
        assertThat(content(serving[0])).isEqualTo(STORED);
        assertJobRunsOnceOn(serving[0]);
    }

    @Test
    void newNodeWaitsForTheRowsOfKilledNodesForBoundedTime() {
        serving();
        cluster.killAll();

        TestNode successor = start(database, COOKIE);
        cluster.nodes.advance(Duration.ofSeconds(3));

        assertThat(isSynchronized(successor)).isFalse();
        awaitSynchronized(20, successor);
        assertThat(content(successor)).isEqualTo(STORED);
        assertJobRunsOnceOn(successor);
    }

    /** Two nodes that have run for a while, and have stored an entry. */
    private TestNode[] serving() {
        TestNode first = start(database, COOKIE);
        cluster.awaitReady(first);
        TestNode second = start(database, COOKIE);
        cluster.awaitReady(second);
        cluster.acknowledge(map(first).put("price", "10"));
        cluster.nodes.advance(Duration.ofSeconds(20));
        return new TestNode[] {first, second};
    }

    private TestNode start(MemoryDatabase tables, String cookie) {
        TestNode node = cluster.startRegistered(tables, cookie);
        node.p2p()
                .schedules()
                .schedule(
                        "tick",
                        Recurrence.every(Duration.ofSeconds(5)),
                        tick -> runs.add(new Run(node.name(), tick.scheduledFor())));
        return node;
    }

    private void awaitSynchronized(int seconds, TestNode... nodes) {
        cluster.nodes.advanceUntil(
                () -> Stream.of(nodes).allMatch(RegisteredStartTests::isSynchronized), Duration.ofSeconds(seconds));
    }

    /** After a failover has had its time, each tick runs once, and on one of these nodes. */
    private void assertJobRunsOnceOn(TestNode... nodes) {
        cluster.nodes.advance(Duration.ofSeconds(20));
        int before = runs.size();
        cluster.nodes.advance(Duration.ofSeconds(20));
        List<Run> recent = runs.subList(before, runs.size());
        assertThat(recent).extracting(Run::tick).hasSize(4).doesNotHaveDuplicates();
        assertThat(recent)
                .extracting(Run::node)
                .isSubsetOf(Stream.of(nodes).map(TestNode::name).toList());
    }

    private static boolean isSynchronized(TestNode node) {
        return node.p2p().synchronization().status().hasBeenSynchronized();
    }
}
