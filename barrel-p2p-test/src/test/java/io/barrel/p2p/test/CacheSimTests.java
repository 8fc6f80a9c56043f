package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static io.barrel.p2p.test.NodeSelector.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.state.eviction.EvictionReplica;
import io.barrel.testsupport.Seeds;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Evictions from the caches of full nodes in the simulator. */
@Tag("long")
class CacheSimTests {

    private static final int NODES = 10;
    private static final String KEY = "apple";

    private final SimCluster cluster = cluster(28, NODES);
    private final CacheWorkload watch = watch(cluster, NODES);

    private static SimCluster cluster(long seed, int nodes) {
        return SimCluster.of(nodes)
                .seed(seed)
                .fullStack(SimSettings.DEFAULT)
                .joinedThrough(first())
                .settle(Duration.ofMinutes(1));
    }

    private static CacheWorkload watch(SimCluster cluster, int nodes) {
        CacheWorkload watch = new CacheWorkload(cluster);
        for (int node = 0; node < nodes; node++) {
            watch.start(node);
        }
        return watch;
    }

    private void allRead() {
        cluster.up().forEach(node -> watch.read(node, KEY));
    }

    @Test
    void keyThatOneNodeEvictsLeavesAllCachesAtOnce() {
        allRead();
        watch.write(3, KEY);
        cluster.settle(Duration.ofMillis(500));
        assertThat(cluster.up()).allSatisfy(node -> assertThat(watch.size(node)).isZero());
        allRead();
        watch.evictAll(7);
        cluster.settle(Duration.ofMillis(500));
        assertThat(cluster.up()).allSatisfy(node -> assertThat(watch.size(node)).isZero());
    }

    @Test
    void evictionsAreForgottenEverywhere() {
        watch.write(3, KEY);
        cluster.settle(Duration.ofSeconds(30));
        Set<Long> digests = digests();
        assertThat(digests).hasSize(1).doesNotContain(0L);
        cluster.settle(Duration.ofMinutes(7));
        assertThat(digests()).containsExactly(0L);
    }

    private Set<Long> digests() {
        Set<Long> digests = new HashSet<>();
        cluster.up()
                .forEach(node -> digests.add(cluster.protocols()
                        .machine(node)
                        .state(EvictionReplica.NAME, EvictionReplica.class)
                        .digest()));
        return digests;
    }

    @Test
    void evictionsCrossAShortPartitionAfterItHeals() {
        cluster.partition(range(0, 5)).settle(Duration.ofMinutes(1));
        allRead();
        watch.write(1, KEY);
        cluster.settle(Duration.ofSeconds(10));
        assertThat(watch.outdated()).hasSize(5);
        cluster.heal().settle(Duration.ofMinutes(1));
        assertThat(watch.outdated()).isEmpty();
    }

    /** Nobody remembers the eviction any more when they meet. */
    @Test
    void longPartitionEmptiesCaches() {
        cluster.partition(range(0, 5)).settle(Duration.ofMinutes(1));
        allRead();
        watch.write(1, KEY);
        cluster.settle(Duration.ofMinutes(20));
        assertThat(watch.outdated()).hasSize(5);
        cluster.heal().settle(Duration.ofMinutes(2));
        assertThat(watch.outdated()).isEmpty();
    }

    @Test
    void longPauseEmptiesTheCache() {
        allRead();
        cluster.pause(node(4)).settle(Duration.ofSeconds(1));
        watch.write(1, KEY);
        cluster.settle(Duration.ofMinutes(20)).resume(node(4)).settle(Duration.ofMinutes(1));
        assertThat(watch.outdated()).isEmpty();
        assertThat(watch.emptied(4)).isPositive();
    }

    @Test
    void evictionsOfANodeWhoseClockIsWrongReachAll() {
        for (Duration ahead : new Duration[] {Duration.ofHours(-1), Duration.ofHours(1)}) {
            allRead();
            cluster.protocols().clock(3, ahead);
            cluster.settle(Duration.ofSeconds(1));
            watch.write(3, KEY);
            cluster.settle(Duration.ofSeconds(1));
            assertThat(watch.outdated()).isEmpty();
            cluster.protocols().clock(3, Duration.ZERO);
            cluster.settle(Duration.ofMinutes(2));
        }
    }

    /** Nodes read and write while the network partitions, machines pause and restart, and messages are lost. */
    @Test
    @Tag("seeds")
    void afterRecoveryNoCacheHasAnOutdatedValue() {
        for (int seed = 0; seed < Seeds.count(20); seed++) {
            play(seed);
        }
    }

    private static void play(int seed) {
        int size = 6;
        SplittableRandom random = new SplittableRandom(seed);
        SimCluster cluster = cluster(seed, size).loss(random.nextInt(3) * 0.01);
        CacheWorkload watch = watch(cluster, size);
        Set<Integer> paused = new HashSet<>();

        for (int step = 0; step < 40; step++) {
            int any = random.nextInt(size);
            boolean works = cluster.isUp(any) && !paused.contains(any);
            String key = "key-" + random.nextInt(4);
            switch (random.nextInt(12)) {
                case 0 -> cluster.partition(range(0, 1 + random.nextInt(size - 1)));
                case 1 -> cluster.heal();
                case 2 -> {
                    if (works && paused.size() < 2) {
                        cluster.pause(node(any));
                        paused.add(any);
                    }
                }
                case 3 -> {
                    if (paused.remove(any)) {
                        cluster.resume(node(any));
                    }
                }
                case 4 -> {
                    if (works) {
                        watch.update(key);
                        cluster.crash(node(any)).start(node(any));
                        watch.start(any);
                    }
                }
                case 5 -> cluster.settle(Duration.ofMinutes(random.nextInt(12)));
                case 6, 7 -> {
                    if (works) {
                        watch.write(any, key);
                    }
                }
                default -> {
                    if (works) {
                        watch.read(any, key);
                    }
                }
            }
            cluster.settle(Duration.ofSeconds(2));
        }
        cluster.heal().loss(0);
        paused.forEach(node -> cluster.resume(node(node)));
        cluster.settle(Duration.ofMinutes(3));
        assertThat(watch.outdated()).as("seed %s", seed).isEmpty();
    }
}
