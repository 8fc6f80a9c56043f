package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barrel.p2p.engine.StartConfig;
import io.barrel.p2p.internal.node.DataUse;
import io.barrel.p2p.lock.DistributedLock;
import io.barrel.p2p.lock.DistributedLocks;
import io.barrel.p2p.lock.LockLostException;
import io.barrel.p2p.lock.LockNotAcquiredException;
import io.barrel.p2p.lock.LockNotAcquiredException.Reason;
import io.barrel.p2p.scope.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks by key, in virtual time. */
@SuppressWarnings("FutureReturnValueIgnored") // the tests advance the time instead
class KeyedLockTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final List<String> KEYS =
            IntStream.range(0, 40).mapToObj(i -> "invoice:" + i).toList();

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private InMemoryCluster cluster;

    private void start(int size) {
        cluster = TestCluster.inMemory(size);
        cluster.nodes().forEach(KeyedScenario::enable);
        cluster.advance(Duration.ofSeconds(15));
    }

    private DistributedLocks locks(int node) {
        return cluster.node(node).p2p().locks();
    }

    /** Keys of all owners. */
    private List<DistributedLock> holdAll(int node) {
        return KEYS.stream().map(key -> locks(node).acquire(key, MINUTE)).toList();
    }

    private List<CompletableFuture<DistributedLock>> awaitAll(int node) {
        return KEYS.stream()
                .map(key -> locks(node).acquireAsync(key, MINUTE).toCompletableFuture())
                .toList();
    }

    @Test
    void waitersAreServedInOrderAlsoAfterTheOwnersHaveChanged() {
        start(4);
        List<DistributedLock> held = holdAll(0);
        Map<String, List<Integer>> order = new HashMap<>();
        for (int node : List.of(2, 1, 0, 2)) {
            awaitAll(node)
                    .forEach(lock -> lock.thenAccept(granted -> {
                        order.computeIfAbsent(granted.key(), same -> new ArrayList<>())
                                .add(node);
                        granted.close();
                    }));
            cluster.advance(Duration.ofMillis(200));
        }
        cluster.crash(cluster.node(3));
        KeyedScenario.enable(cluster.add());
        cluster.advance(Duration.ofSeconds(20));
        assertThat(order).isEmpty();

        held.forEach(DistributedLock::close);
        cluster.advance(Duration.ofSeconds(1));

        assertThat(order.values()).hasSameSizeAs(KEYS).containsOnly(List.of(2, 1, 0, 2));
    }

    @Test
    void waitEndsAndTryFindsALockThatWasJustClosed() {
        start(3);
        cluster.latency(Duration.ofMillis(1), Duration.ofMillis(40));
        for (String key : KEYS) {
            DistributedLock lock = locks(0).acquire(key, Duration.ofNanos(1));
            assertThat(locks(1).tryAcquire(key)).isEmpty();
            assertThatExceptionOfType(LockNotAcquiredException.class)
                    .isThrownBy(() -> locks(2).acquire(key, Duration.ofMillis(300)))
                    .extracting(LockNotAcquiredException::reason)
                    .isEqualTo(Reason.BUSY);
            lock.close();
            assertThat(locks(1).tryAcquire(key).orElseThrow().fence()).isGreaterThan(lock.fence());
        }
    }

    @Test
    void onlyTheBlockingFormsAreReentrant() {
        start(1);
        DistributedLock outer = locks(0).acquire("a", MINUTE);
        DistributedLock inner = locks(0).tryAcquire("a").orElseThrow();
        CompletableFuture<DistributedLock> async =
                locks(0).acquireAsync("a", MINUTE).toCompletableFuture();
        inner.close();
        inner.close();
        cluster.advance(Duration.ofSeconds(1));
        assertThat(inner.fence()).isEqualTo(outer.fence());
        assertThat(async).isNotDone();

        outer.close();

        assertThat(async.join().isHeld()).isTrue();
        assertThat(locks(0).tryAcquire("a")).isEmpty();
    }

    @Test
    void callerThatGivesUpLeavesNoLockBehind() {
        start(2);
        List<DistributedLock> held = holdAll(0);
        awaitAll(1).forEach(lock -> lock.cancel(true));
        awaitAll(1).forEach(lock -> lock.completeExceptionally(new TimeoutException()));
        held.forEach(DistributedLock::close);
        cluster.advance(Duration.ofSeconds(1));

        assertThat(KEYS).allMatch(key -> locks(0).tryAcquire(key).isPresent());
    }

    @Test
    void locksOfACrashedHolderAreFreedWithGreaterTokensEvenIfItsClockWasAhead() {
        cluster = TestCluster.inMemory(3);
        cluster.clock(cluster.node(0), Duration.ofSeconds(25));
        cluster.nodes().forEach(KeyedScenario::enable);
        cluster.advance(Duration.ofSeconds(15));
        holdAll(0).forEach(DistributedLock::close);
        List<DistributedLock> held = holdAll(0);
        List<CompletableFuture<DistributedLock>> next = awaitAll(1);

        cluster.crash(cluster.node(0));
        cluster.advance(Duration.ofSeconds(10));

        for (int i = 0; i < KEYS.size(); i++) {
            assertThat(next.get(i)).isCompleted();
            assertThat(next.get(i).join().fence()).isGreaterThan(held.get(i).fence());
        }
    }

    @Test
    void tokensGrowAcrossARestartOfAllNodes() {
        start(2);
        List<DistributedLock> before = holdAll(0);
        cluster.nodes().forEach(cluster::stop);
        assertThatExceptionOfType(LockLostException.class).isThrownBy(before.get(0)::close);
        assertThatExceptionOfType(LockNotAcquiredException.class)
                .isThrownBy(() -> locks(0).tryAcquire("a"))
                .withMessageContaining("has stopped");
        cluster.nodes().forEach(cluster::restart);

        List<DistributedLock> after = holdAll(1);

        assertThat(IntStream.range(0, KEYS.size()))
                .allMatch(i -> after.get(i).fence().compareTo(before.get(i).fence()) > 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void holderThatWasPausedOrIsolatedLearnsOfItsLoss(boolean isPause) {
        start(3);
        List<DistributedLock> held = holdAll(0);
        List<CompletableFuture<DistributedLock>> next = awaitAll(1);
        if (isPause) {
            cluster.pause(cluster.node(0));
        } else {
            cluster.partition(cluster.node(0));
        }
        cluster.advanceUntil(() -> next.stream().allMatch(CompletableFuture::isDone), MINUTE);
        if (isPause) {
            cluster.resume(cluster.node(0));
        }
        assertThat(held.get(0).isHeld()).isFalse();
        cluster.heal();
        cluster.advance(MINUTE);

        assertThat(held)
                .allSatisfy(lock ->
                        assertThatExceptionOfType(LockLostException.class).isThrownBy(lock::close));
        assertThat(next).allMatch(lock -> lock.join().isHeld());
    }

    @Test
    void holdersOfBothSidesOfASplitBrainLearnOfItAtTheHeal() {
        start(4);
        List<DistributedLock> held = holdAll(0);
        cluster.partition(cluster.node(0), cluster.node(1));
        cluster.advance(Duration.ofSeconds(30));
        holdAll(2).forEach(DistributedLock::close);

        cluster.heal();
        cluster.advance(MINUTE.multipliedBy(2));

        assertThat(held).noneMatch(DistributedLock::isHeld);
    }

    @Test
    void loneNodeKeepsItsLocksThroughAPause() {
        start(1);
        DistributedLock lock = locks(0).acquire("a", MINUTE);
        cluster.pause(cluster.node(0));
        cluster.advance(MINUTE);
        cluster.resume(cluster.node(0));

        cluster.advance(MINUTE);

        assertThat(lock.isHeld()).isTrue();
        assertThat(locks(0).acquireAsync("a", Duration.ofSeconds(1))
                        .toCompletableFuture()
                        .handle((other, failure) -> other)
                        .join())
                .isNull();
    }

    @Test
    void nodeThatHasLeftKeepsItsLocksAndIsAskedByOwnersThatJoinLater() {
        start(2);
        cluster.node(1).p2p().leave();
        cluster.advance(Duration.ofSeconds(2));
        List<DistributedLock> held = holdAll(1);
        KeyedScenario.enable(cluster.add());
        cluster.advance(Duration.ofSeconds(10));
        cluster.stop(cluster.node(0));
        List<CompletableFuture<DistributedLock>> next = awaitAll(2);
        cluster.advance(Duration.ofSeconds(30));
        assertThat(next).noneMatch(CompletableFuture::isDone);
        assertThat(held).allMatch(DistributedLock::isHeld);
        assertThat(locks(1).tryAcquire("another")).isPresent();

        cluster.stop(cluster.node(1));
        cluster.advance(Duration.ofSeconds(1));

        assertThat(next).allMatch(lock -> lock.isDone() && lock.join().isHeld());
    }

    @Test
    void firstLockOfAMemberWaitsForAHolderThatHasLeft() {
        cluster = TestCluster.inMemory(2);
        DistributedLock held = locks(0).acquire("a", MINUTE);
        cluster.node(0).p2p().leave();
        cluster.advance(Duration.ofSeconds(2));

        assertThat(locks(1).tryAcquire("a")).isEmpty();
        held.close();
        assertThat(locks(1).tryAcquire("a")).isPresent();
    }

    @Test
    void onlySeedNodeWithAnEmptyDiskListensForHoldersBeforeItGrants() {
        cluster = TestCluster.builder(2)
                .configure((node, index) -> node.contactNodes(List.of("10.0.0.3:9100"))
                        .with(StartConfig.builder().forceStart(index < 2).build()))
                .inMemory();
        cluster.node(1).p2p().membership().join(cluster.node(0).contact());
        cluster.advance(MINUTE);
        List<DistributedLock> held = holdAll(0);
        TestNode seed = cluster.add();
        seed.p2p().declare(DataUse.NONE);
        cluster.partition(seed);
        List<CompletableFuture<DistributedLock>> next = awaitAll(2);
        cluster.advance(Duration.ofMillis(1_500));

        cluster.heal();
        cluster.advance(Duration.ofSeconds(30));

        assertThat(next).noneMatch(CompletableFuture::isDone);
        assertThat(held).allMatch(DistributedLock::isHeld);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void lastNodesTakeLocksUntilTheyStop(int size) {
        start(size);
        DistributedLock before = locks(size - 1).acquire("before", MINUTE);
        cluster.nodes().forEach(node -> node.p2p().leave());
        cluster.advance(Duration.ofSeconds(2));
        cluster.nodes().stream().limit(size - 1).forEach(cluster::stop);
        cluster.advance(Duration.ofSeconds(10));

        assertThat(holdAll(size - 1)).allMatch(DistributedLock::isHeld);
        assertThat(before.isHeld()).isTrue();
    }

    @Test
    void nodeHoldsOrAwaitsABoundedNumberAndReleasedOnesDoNotCount() {
        start(2);
        List<CompletableFuture<DistributedLock>> all = IntStream.range(0, DistributedLocks.MAX_LOCKS)
                .mapToObj(
                        i -> locks(0).acquireAsync("k".repeat(190) + i, MINUTE).toCompletableFuture())
                .toList();
        cluster.stop(cluster.node(1));
        assertThatExceptionOfType(LockNotAcquiredException.class)
                .isThrownBy(() -> locks(0).tryAcquire("more"))
                .withMessageContaining("10000 locks");

        all.forEach(lock -> lock.join().close());

        assertThat(locks(0).tryAcquire("more")).isPresent();
        assertThatIllegalArgumentException().isThrownBy(() -> locks(0).tryAcquire("k".repeat(201)));
    }

    @Test
    void scopesHaveTheirOwnKeysAndANodeWithoutLocksTakesNoPart() {
        cluster = TestCluster.builder(3)
                .configure((node, index) -> node.with(Scope.of("app" + index % 2, "scope" + index % 2)))
                .inMemory();

        holdAll(0);

        assertThat(KEYS).allMatch(key -> locks(1).tryAcquire(key).isPresent());
        assertThat(cluster.node(0).p2p().locksClient().seats().orElseThrow().owners())
                .containsOnlyKeys("n1@test");
        assertThat(KEYS).allMatch(key -> locks(2).tryAcquire(key).isEmpty());
    }
}
