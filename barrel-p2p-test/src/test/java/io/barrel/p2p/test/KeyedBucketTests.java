package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.internal.runtime.engine.HeapSize;
import io.barrel.p2p.internal.state.keyed.BucketFunction;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Buckets by key, in virtual time. Each counts its commands. */
class KeyedBucketTests {

    private static final int KEYS = 200;

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private InMemoryCluster cluster;

    private void start(int size) {
        cluster = TestCluster.inMemory(size);
        cluster.nodes().forEach(KeyedScenario::enable);
        cluster.advance(Duration.ofSeconds(15));
    }

    private List<Long> countAll(TestNode node, int keys) {
        List<CompletableFuture<Long>> counts = IntStream.range(0, keys)
                .mapToObj(i -> KeyedScenario.count(node, "user-" + i))
                .toList();
        return counts.stream().map(CompletableFuture::join).toList();
    }

    private static long owned(TestNode node) {
        return node.p2p().buckets().status().orElseThrow().buckets();
    }

    @Test
    void stopHandsOverMoreBucketsThanOneReportTakes() {
        start(2);
        countAll(cluster.node(0), 60_000);

        cluster.stop(cluster.node(1));

        assertThat(countAll(cluster.node(0), 60_000)).containsOnly(2L);
    }

    @Test
    void nodeThatHasNotUsedBucketsYetTakesThemOver() {
        cluster = TestCluster.inMemory(2);
        cluster.nodes().forEach(node -> node.p2p().buckets().offer(KeyedScenario.COUNTER, 10));
        cluster.advance(Duration.ofSeconds(15));
        assertThat(cluster.node(1).p2p().buckets().status()).isEmpty();
        KeyedScenario.enable(cluster.node(0));
        countAll(cluster.node(0), KEYS);

        cluster.stop(cluster.node(0));

        assertThat(countAll(cluster.node(1), KEYS)).containsOnly(2L);
    }

    @Test
    void crashRefillsOnlyTheBucketsOfThatOwnerOnce() {
        start(3);
        countAll(cluster.node(0), KEYS);
        long ofVictim = owned(cluster.node(2));

        cluster.crash(cluster.node(2));
        cluster.advance(Duration.ofSeconds(10));
        assertThat(countAll(cluster.node(0), KEYS))
                .filteredOn(count -> count == 1)
                .hasSize((int) ofVictim)
                .isNotEmpty();

        cluster.restart(cluster.node(2));
        cluster.advance(Duration.ofSeconds(15));
        assertThat(countAll(cluster.node(2), KEYS)).doesNotContain(1L);
    }

    @Test
    void commandForAPausedOwnerFailsAndRunsAtMostOnce() {
        start(2);
        cluster.pause(cluster.node(1));
        List<CompletableFuture<Long>> counts = IntStream.range(0, KEYS)
                .mapToObj(i -> KeyedScenario.count(cluster.node(0), "user-" + i))
                .toList();
        cluster.advance(Duration.ofMillis(5_100));
        assertThat(counts).allMatch(CompletableFuture::isDone).anyMatch(CompletableFuture::isCompletedExceptionally);

        cluster.resume(cluster.node(1));
        cluster.advance(Duration.ofSeconds(30));

        assertThat(countAll(cluster.node(0), KEYS)).allMatch(count -> count <= 2);
    }

    @Test
    void isolatedNodeCountsAlone() {
        start(3);
        cluster.partition(cluster.node(0));
        cluster.advance(Duration.ofSeconds(40));

        assertThat(countAll(cluster.node(0), KEYS)).containsOnly(1L);
        assertThat(countAll(cluster.node(1), KEYS)).containsOnly(1L);

        cluster.heal();
        cluster.advance(Duration.ofMinutes(2));
        assertThat(countAll(cluster.node(2), KEYS)).containsOnly(2L);
        assertThat(cluster.nodes().stream().mapToLong(KeyedBucketTests::owned).sum())
                .isEqualTo(KEYS);
    }

    @Test
    void onlyFullBucketsMakeRoomForNewKeys() {
        cluster = TestCluster.builder(1)
                .configure((node, index) -> node.with(new HeapSize(1 << 20)))
                .inMemory();
        TestNode node = cluster.node(0);
        node.p2p()
                .buckets()
                .enable(
                        (state, command, wallMillis) -> {
                            BucketFunction.Effect effect = KeyedScenario.COUNTER.apply(state, command, wallMillis);
                            return new BucketFunction.Effect(
                                    effect.result(), effect.state(), 60_000, BucketFunction.NEVER);
                        },
                        10);
        cluster.advance(Duration.ofSeconds(5));
        assertThatThrownBy(() -> countAll(node, 1_000)).hasMessageContaining("heap-percent");
        assertThat(KeyedScenario.count(node, "user-0").join()).isEqualTo(2);
        long full = owned(node);

        cluster.advance(Duration.ofMinutes(2));
        assertThat(owned(node)).isEqualTo(full);

        assertThat(KeyedScenario.count(node, "user-999").join()).isOne();
        assertThat(owned(node)).isBetween(full - 1, full);
    }
}
