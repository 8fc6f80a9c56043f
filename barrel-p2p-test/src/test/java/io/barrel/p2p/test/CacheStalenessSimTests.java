package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static io.barrel.p2p.test.NodeSelector.range;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** For how long nodes serve an old value after a failure, in virtual time, and how often they clear their caches. */
@Tag("long")
class CacheStalenessSimTests {

    private static final String KEY = "apple";
    private static final Duration STEP = Duration.ofMillis(50);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Step 0 is between the change of the row and its eviction. Each further step gives the eviction 1 ms. */
    @ParameterizedTest
    @CsvSource({"2, true, 2", "12, true, 2", "2, false, 5", "12, false, 5"})
    void evictingNodeIsKilledAtEachStep(int size, boolean portCloses, int maxSeconds) {
        long longest = 0;
        for (int step = 0; step < 8; step++) {
            Run run = Run.start(step, size, portCloses);
            if (step == 0) {
                run.caches.update(KEY);
            } else {
                run.caches.write(1, KEY);
                run.cluster.settle(Duration.ofMillis(step - 1));
            }
            run.cluster.crash(node(1));
            longest = Math.max(longest, run.staleMillis());
        }
        assertThat(longest).isPositive().isLessThan(maxSeconds * 1_000L);
    }

    @Test
    void killedNodeRestartsBeforeItIsMarkedDead() {
        Run run = Run.start(1, 6, false);
        run.caches.update(KEY);
        run.cluster.crash(node(1)).start(node(1));
        run.caches.start(1);

        assertThat(run.staleMillis()).isLessThan(3_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 10, 60, 600})
    void pausedNodeServesNoOldValueWhenItResumes(int seconds) {
        Run run = Run.start(seconds, 6, false);
        run.cluster.pause(node(2));
        run.caches.write(1, KEY);
        run.cluster.settle(Duration.ofSeconds(seconds)).resume(node(2));

        assertThat(run.staleMillis()).isZero();
        run.caches.write(1, KEY);
        assertThat(run.staleMillis()).isLessThan(100);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 12})
    void isolatedNodeKeepsNoValueForLong(int size) {
        Run run = Run.start(size, size, false);
        run.cluster.partition(node(1));
        run.caches.write(0, KEY);
        long first = run.staleMillis();
        assertThat(first).isBetween(1L, 5_000L);

        run.caches.write(0, KEY);
        assertThat(run.staleMillis()).isLessThanOrEqualTo(2_000);

        run.cluster.heal().settle(MINUTE.multipliedBy(3));
        int clears = run.caches.emptied(1);
        run.cluster.settle(MINUTE);
        assertThat(run.caches.emptied(1)).isEqualTo(clears);
    }

    /** Neither side knows that the other runs, so only the expiry bounds the time until the partition heals. */
    @Test
    void sidesOfAPartitionClearTheirCachesWhenItBeginsAndWhenItHeals() {
        Run run = Run.start(1, 12, false);
        run.cluster.partition(range(0, 6));
        run.caches.write(0, KEY);
        long first = run.staleMillis();
        assertThat(first).isBetween(1L, 5_000L);

        run.caches.write(0, KEY);
        run.cluster.heal();
        long second = run.staleMillis();
        assertThat(second).isLessThan(5_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void rollingUpdateOfTwelveNodesClearsNothing(int seed) {
        Run run = Run.start(seed, 12, true);
        for (int node = 0; node < 12; node++) {
            run.cluster.leave(node(node)).settle(Duration.ofSeconds(3)).crash(node(node));
            run.cluster.contactsAre(node((node + 1) % 12)).start(node(node));
            run.caches.start(node);
            run.cluster.settle(Duration.ofSeconds(5));
        }
        run.cluster.settle(MINUTE);

        assertThat(IntStream.range(0, 12).map(run.caches::emptied)).containsOnly(0);
    }

    @Test
    void crashLoopClearsAtABoundedRateAndAfterItsLastCrash() {
        Run run = Run.start(1, 6, true);
        for (int crash = 0; crash < 100; crash++) {
            run.caches.update(KEY);
            run.cluster.crash(node(5)).settle(Duration.ofSeconds(1)).start(node(5));
            run.caches.start(5);
            run.cluster.settle(Duration.ofSeconds(2));
            run.cluster.up().forEach(node -> run.caches.read(node, KEY));
        }

        assertThat(run.staleMillis()).isLessThan(10_000);
        assertThat(IntStream.range(0, 5).map(run.caches::emptied))
                .allSatisfy(clears -> assertThat(clears).isBetween(25, 32));
    }

    private record Run(SimCluster cluster, CacheWorkload caches) {

        /** A cluster in which each node has cached the key. */
        static Run start(long seed, int size, boolean portsClose) {
            SimCluster cluster = SimCluster.of(size)
                    .seed(seed)
                    .icmp(portsClose)
                    .fullStack(SimSettings.DEFAULT)
                    .joinedThrough(first())
                    .settle(MINUTE);
            CacheWorkload caches = new CacheWorkload(cluster);
            for (int node = 0; node < size; node++) {
                caches.start(node);
                caches.read(node, KEY);
            }
            return new Run(cluster.settle(Duration.ofSeconds(1)), caches);
        }

        /** Reads for a minute, and returns when a node last served an old value. */
        long staleMillis() {
            long begun = cluster.now();
            long last = 0;
            while (cluster.now() - begun < MINUTE.toMillis()) {
                cluster.settle(STEP);
                for (int node : cluster.up()) {
                    last = caches.readsCurrent(node, KEY) ? last : cluster.now() - begun;
                }
            }
            return last;
        }
    }
}
