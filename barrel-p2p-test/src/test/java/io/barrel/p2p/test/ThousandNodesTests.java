package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.half;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A thousand nodes that join through one contact and then lose half of them at once, as in section 5 of the HyParView
 * paper, with 20 seeds. One seed alone is run by {@code -Dsim.seed=7}; a failed test names its seed and what it found.
 */
@Tag("pre-release")
class ThousandNodesTests {

    private static final int NODES = 1_000;

    static LongStream seeds() {
        Long one = Long.getLong("sim.seed");
        return one == null ? LongStream.rangeClosed(1, 20) : LongStream.of(one);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void overlayIsConnectedAndSymmetricAndStaysSoWhenHalfOfItDiesAtOnce(long seed) {
        SimCluster cluster =
                SimCluster.of(NODES).seed(seed).joinedThrough(first()).settle(Duration.ofSeconds(40));
        assertSound(cluster, NODES);

        cluster.crash(half()).settle(Duration.ofSeconds(60));
        assertSound(cluster, NODES / 2);
    }

    @Test
    void sameSeedIsTheSameRunToTheLastMessage() {
        assertThat(run(7)).isEqualTo(run(7)).isNotEqualTo(run(8));
    }

    private static long run(long seed) {
        return SimCluster.of(NODES)
                .seed(seed)
                .joinedThrough(first())
                .crash(half())
                .settle(Duration.ofSeconds(10))
                .digest();
    }

    private static void assertSound(SimCluster cluster, int alive) {
        assertThat(cluster.components()).as(cluster::summary).containsExactly(alive);
        assertThat(cluster.lastingOneWayEdges()).as(cluster::summary).isEmpty();
        assertThat(cluster.activeSizes().getMin()).as(cluster::summary).isPositive();
        assertThat(cluster.activeSizes().getMax()).as(cluster::summary).isLessThanOrEqualTo(5);
        assertThat(cluster.activeSizes().getAverage()).as(cluster::summary).isGreaterThan(4.5);
        assertThat(cluster.passiveSizes().getMax()).as(cluster::summary).isLessThanOrEqualTo(30);
    }
}
