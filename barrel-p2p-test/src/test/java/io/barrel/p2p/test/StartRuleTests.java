package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.engine.StartConfig;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.node.DataUse;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.testsupport.LogCapture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node may start without its cluster, unless it knows of somebody who may have newer data. */
@Tag("long")
class StartRuleTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(6);
    private static final Duration RETENTION = Duration.ofMinutes(10);
    private static final Duration PROMPTLY = Duration.ofSeconds(5);

    private final List<String> fired = new ArrayList<>();

    /** Changes the nodes that are added from now on. */
    private Consumer<BarrelP2pConfig.Builder> next = node -> {};

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private InMemoryCluster cluster;

    @Test
    void oldDisksWaitForTheNodeThatStoppedLastWithoutATimeout() {
        scaleThreeToOneAndStop((node, index) -> {});

        restart(1, 2);
        cluster.advance(TIMEOUT.multipliedBy(2));
        assertWaiting(1, 2);
        assertThat(problems(1)).anyMatch(text -> text.contains("n1@test") && text.contains("force-start"));

        restart(0);
        awaitStarted(PROMPTLY, 0, 1, 2);
        assertNothingReturns();
    }

    /** While they wait, the older node drops a tombstone that is later than its own downtime. */
    @Test
    void disksOfDifferentAgesStayOutdatedDuringALongWait() {
        start(3, (node, index) -> {});
        TestNode last = cluster.node(0);
        List.of("kept", "first", "second").forEach(key -> map(last).put(key, "v"));
        for (int index = 1; index <= 2; index++) {
            cluster.advance(MINUTE);
            cluster.stop(cluster.node(index));
            cluster.advance(MINUTE);
            map(last).remove(index == 1 ? "first" : "second");
        }
        cluster.advance(RETENTION.multipliedBy(3));
        cluster.stop(last);

        restart(1, 2);
        cluster.advance(TIMEOUT);
        restart(2);
        cluster.advance(RETENTION.multipliedBy(2));
        restart(0);
        cluster.advance(MINUTE);

        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(map(node).snapshot()).containsOnlyKeys("kept"));
    }

    @Test
    void emptyNodeBesideOldDisksIsNotReleasedByTheTimeout() {
        scaleThreeToOneAndStop((node, index) -> {});

        restart(1, 2);
        declareWork(cluster.add());
        cluster.advance(TIMEOUT.multipliedBy(2));

        assertWaiting(1, 2, 3);
    }

    @Test
    void nodeWithoutDataStartsButVouchesForNobody() {
        scaleThreeToOneAndStop((node, index) -> {});
        TestNode gateway = cluster.add();
        cluster.stop(gateway);
        gateway.p2p().declare(DataUse.NONE);

        restart(3, 1, 2);
        awaitStarted(MINUTE, 3);
        cluster.advance(TIMEOUT.multipliedBy(2));
        assertWaiting(1, 2);

        restart(0);
        awaitStarted(PROMPTLY, 0, 1, 2);
        assertNothingReturns();
    }

    @Test
    void nodeWithoutDataTakesNoExitForTheOthers() {
        start(2, (node, index) -> {});
        cluster.nodes().forEach(cluster::stop);
        cluster.add().p2p().declare(DataUse.NONE);
        cluster.advance(TIMEOUT.plus(MINUTE));

        restart(0);
        cluster.advance(MINUTE);

        assertWaiting(0);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSSIBLE", "USED"})
    void nodeThatHasServedWithoutEntriesWaitsOnlyIfItIsSureToUseThem(DataUse use) {
        start(2, (node, index) -> {});
        cluster.nodes().forEach(cluster::stop);
        cluster.node(0).p2p().declare(use);

        restart(0);
        cluster.advance(MINUTE);

        assertThat(hasStarted(0)).isEqualTo(use == DataUse.POSSIBLE);
    }

    @Test
    void lastNodeStartsAloneAlsoAfterALeave() {
        start(2, (node, index) -> {});
        cluster.stop(cluster.node(0));
        cluster.node(1).p2p().leave().toCompletableFuture().join();

        restart(1);

        awaitStarted(MINUTE, 1);
    }

    /** Nodes with a shared directory do not wait, so only the record of their downtime protects the cluster. */
    @Test
    void outdatedNodesDoNotVouchForEachOther(@TempDir Path shared) {
        scaleThreeToOneAndStop(
                (node, index) -> node.contactNodes(List.of()).discovery(List.of(new FileDiscovery(shared))));

        restart(1, 2);
        awaitStarted(MINUTE, 1, 2);
        cluster.add();
        cluster.advance(MINUTE);
        restart(1);
        cluster.advance(MINUTE);
        restart(0);
        cluster.advance(MINUTE);

        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(map(node).snapshot()).containsOnlyKeys("kept"));
    }

    @Test
    void nodeThatStoppedLastStartsAlone() {
        scaleThreeToOneAndStop((node, index) -> {});

        restart(0);

        awaitStarted(Duration.ofSeconds(21), 0);
        assertThat(problems(0)).noneMatch(text -> text.contains("may be stale"));
    }

    @Test
    void nodesThatWereKilledTogetherNeedEachOtherButNoEarlierMember() {
        start(4, (node, index) -> {});
        cluster.stop(cluster.node(2));
        cluster.stop(cluster.node(3));
        cluster.advance(MINUTE);
        cluster.crash(cluster.node(0));
        cluster.crash(cluster.node(1));

        restart(2, 0);
        cluster.advance(MINUTE);
        assertWaiting(0, 2);

        restart(1);
        awaitStarted(PROMPTLY, 0, 1, 2);
    }

    @Test
    void timeoutEndsTheWaitForAMemberOnceAndSaysSo() {
        start(2, (node, index) -> {});
        cluster.nodes().forEach(cluster::stop);

        try (LogCapture log = new LogCapture("io.barrel.p2p")) {
            restart(0);
            cluster.advance(TIMEOUT.minusSeconds(1));
            assertWaiting(0);
            awaitStarted(PROMPTLY, 0);
            assertThat(log.warnings()).anyMatch(line -> line.contains("waited in vain for the nodes n2@test"));
        }

        restart(0);
        awaitStarted(MINUTE, 0);
    }

    @Test
    void newNodesWaitWhileTheSeedNodesAreSilent() {
        start(2, (node, index) -> {});
        map(cluster.node(0)).put("limit", "500").toCompletableFuture().join();
        cluster.nodes().forEach(cluster::stop);

        declareWork(cluster.add());
        cluster.node(2).p2p().leaders().campaign("billing");
        cluster.advance(TIMEOUT.dividedBy(2));
        assertWaiting(2);
        assertThat(cluster.node(2).p2p().leaders().isLeader("billing")).isFalse();

        restart(0, 1);
        awaitStarted(PROMPTLY.multipliedBy(2), 2);
        assertThat(map(cluster.node(2)).get("limit")).hasValue("500");
        cluster.advanceUntil(() -> cluster.node(2).p2p().leaders().isLeader("billing"), PROMPTLY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheFirstSeedNodeStartsANewClusterAlone(boolean isFirst) {
        cluster = TestCluster.builder(2).inMemory();
        cluster.crash(cluster.node(isFirst ? 1 : 0));

        cluster.advance(MINUTE);

        assertThat(hasStarted(isFirst ? 0 : 1)).isEqualTo(isFirst);
    }

    @Test
    void noMajorityAndNoTimeoutOverrulesARefusal() {
        start(1, (node, index) -> {});
        next = node ->
                node.auth(cookie("mistyped")).contactNodes(List.of(address(1), address(2), address(3), address(4)));

        Stream.generate(cluster::add).limit(3).forEach(this::declareWork);
        cluster.advance(TIMEOUT.multipliedBy(2));

        assertWaiting(1, 2, 3);
    }

    @Test
    void seedNodeThatAnswersUnderAnotherNameHoldsTheStart() {
        start(1, (node, index) -> {});
        next = node -> node.contactNodes(List.of("shop@" + address(1)));

        declareWork(cluster.add());
        cluster.advance(TIMEOUT.multipliedBy(2));

        assertWaiting(1);
        assertThat(problems(1)).anyMatch(text -> text.contains("n1@test answered"));
    }

    @Test
    void onlySeedNodeWithAnEmptyDiskListensForItsMembers() {
        startThreeThatDialAFourth();
        next = node -> node.contactNodes(List.of(address(4)));

        TestNode seed = cluster.add();
        awaitStarted(PROMPTLY, 3);

        assertThat(map(seed).get("limit")).hasValue("500");
    }

    @Test
    void failedDialsHoldTheOnlySeedNodeUntilTheTimeoutAlsoAfterARestart() {
        startThreeThatDialAFourth();
        next = node -> node.contactNodes(List.of(address(4))).auth(cookie("mistyped"));

        declareWork(cluster.add());
        cluster.advance(MINUTE);
        assertWaiting(3);

        restart(3);
        cluster.advance(TIMEOUT.minusSeconds(1));
        assertWaiting(3);
        awaitStarted(PROMPTLY, 3);
    }

    @Test
    void failedDialsDoNotCountAsServiceWithoutEntries() {
        startThreeThatDialAFourth();
        next = node -> node.contactNodes(List.of(address(4))).auth(cookie("mistyped"));
        cluster.add().p2p().declare(DataUse.POSSIBLE);
        cluster.advance(MINUTE);

        restart(3);
        cluster.advance(MINUTE);

        assertThat(hasStarted(3)).isFalse();
    }

    @Test
    void forceStartEndsARefusalAndTheWaitOfOthersAndIsAProblem() {
        start(1, (node, index) -> {});
        next = node -> node.auth(cookie("other")).contactNodes(List.of(address(1), address(3)));
        declareWork(cluster.add());
        next = next.andThen(
                node -> node.with(StartConfig.builder().forceStart(true).build()));

        cluster.add();

        awaitStarted(MINUTE, 1, 2);
        assertThat(cluster.node(2).p2p().problems().current())
                .extracting(Problem::code)
                .contains(ProblemCode.FORCE_START);
    }

    /** Leaves three members whose only seed node is at the address of the next node. */
    private void startThreeThatDialAFourth() {
        start(
                3,
                (node, index) -> node.contactNodes(List.of(address(4)))
                        .with(StartConfig.builder().forceStart(index < 3).build()));
        for (int i = 1; i < 3; i++) {
            cluster.node(i).p2p().membership().join(cluster.node(0).contact());
        }
        cluster.advance(MINUTE);
        map(cluster.node(0)).put("limit", "500").toCompletableFuture().join();
    }

    private void scaleThreeToOneAndStop(ObjIntConsumer<BarrelP2pConfig.Builder> change) {
        start(3, change);
        TestNode last = cluster.node(0);
        map(last).put("kept", "v");
        map(last).put("removed", "v");
        last.p2p().reminders().schedule("mails", "done", Reminder.in(MINUTE));
        last.p2p().reminders().schedule("mails", "cancelled", Reminder.in(MINUTE));
        cluster.advance(PROMPTLY);
        cluster.stop(cluster.node(1));
        cluster.stop(cluster.node(2));
        map(last).remove("removed");
        last.p2p().reminders().cancel("mails", "cancelled");
        cluster.advance(RETENTION.multipliedBy(3));
        assertThat(last.p2p().synchronization().status().tombstones()).isZero();
        cluster.stop(last);
    }

    private void assertNothingReturns() {
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(map(node).snapshot()).containsKey("kept"));
        cluster.advance(MINUTE);
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(map(node).snapshot()).containsOnlyKeys("kept"));
        assertThat(fired).containsExactly("done");
    }

    private void start(int size, ObjIntConsumer<BarrelP2pConfig.Builder> change) {
        cluster = TestCluster.builder(size)
                .configure((node, index) -> {
                    change.accept(
                            node.replica(ReplicaConfig.builder()
                                    .tombstoneRetention(RETENTION)
                                    .build()),
                            index);
                    next.accept(node);
                })
                .inMemory();
        cluster.nodes().forEach(this::declareWork);
        cluster.advance(MINUTE);
    }

    private void declareWork(TestNode node) {
        node.p2p().reminders().handle("mails", run -> fired.add(run.job()));
    }

    private void restart(int... indexes) {
        for (int index : indexes) {
            cluster.restart(cluster.node(index));
        }
    }

    private void assertWaiting(int... indexes) {
        assertThat(IntStream.of(indexes).filter(this::hasStarted)).isEmpty();
    }

    private void awaitStarted(Duration atMost, int... indexes) {
        cluster.advanceUntil(() -> IntStream.of(indexes).allMatch(this::hasStarted), atMost);
    }

    private boolean hasStarted(int index) {
        return cluster.node(index).p2p().synchronization().status().hasBeenSynchronized();
    }

    private List<String> problems(int index) {
        return cluster.node(index).p2p().problems().current().stream()
                .map(problem -> problem.cause() + problem.fix())
                .toList();
    }

    private static ReplicatedMap<String, String> map(TestNode node) {
        return node.p2p().maps().map("settings", MapFormat.TEXT, MapFormat.TEXT);
    }

    private static String address(int number) {
        return "10.0.0." + number + ":9100";
    }

    private static AuthConfig cookie(String text) {
        return AuthConfig.builder().cookie(Cookie.of(text)).build();
    }
}
