package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.first;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.membership.HyParViewConfig;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** However many nodes leave at once, each that stays soon knows it of each. */
@Tag("long")
class ScaleDownTests {

    /** From the last stop until everybody knows who left. */
    private static final long LEFT_MILLIS = 3_000;

    /** From the death of a node until everybody takes it for dead, although those who watched it may be gone too. */
    private static final long DEAD_MILLIS = 10_000;

    /** Silence of 1.5 s and a redial of at least half a second, as real links have them. */
    private static final SimTimes TIMES = new SimTimes(1, 20, 2_000, 2_500, 1_000, 3_000, 30_000);

    @ParameterizedTest(name = "of {0} nodes {1} leave and {2} die within {3} ms, seed {4}")
    @CsvSource({
        "100, 50, 0, 10, 2",
        "100, 40, 40, 1000, 3",
        "100, 95, 0, 10, 4",
        "100, 48, 47, 1000, 5",
        "100, 99, 0, 1000, 6",
        "100, 99, 0, 1000, 7",
        "10, 8, 0, 10, 7",
        "10, 5, 3, 10, 8"
    })
    void remainingNodesLearnOfEachLeave(int nodes, int leavers, int victims, int within, long seed) {
        watch(nodes, HyParViewConfig.DEFAULT, leavers, victims, within, seed);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void oneOfSixKnowsThatTheOthersLeftThoughItHadTwoNeighbours(long seed) {
        HyParViewConfig pairs = HyParViewConfig.builder().activeSize(2).build();
        watch(6, pairs, 5, 0, 10, seed);
    }

    /** It loses its neighbours twice, and the second probe series picks members that the first is still dialling. */
    @Test
    void lastNodeLearnsOfEachDeath() {
        SimCluster cluster = cluster(100, HyParViewConfig.DEFAULT, 4);

        ScaleDown stopped = ScaleDown.of(cluster, 50, 49, 1_000, 4, Duration.ofSeconds(15));

        assertThat(stopped.dead()).hasSize(49).doesNotContain(Long.MAX_VALUE);
    }

    private static SimCluster cluster(int nodes, HyParViewConfig config, long seed) {
        return SimCluster.of(nodes)
                .seed(seed)
                .config(config)
                .times(TIMES)
                .fullStack(SimSettings.DEFAULT.withPrefilledRosters())
                .joinedThrough(first())
                .settle(Duration.ofSeconds(20));
    }

    private static void watch(int nodes, HyParViewConfig config, int leavers, int victims, int within, long seed) {
        SimCluster cluster = cluster(nodes, config, seed);

        ScaleDown stopped = ScaleDown.of(
                cluster, leavers, victims, within, seed, Duration.ofMillis(victims > 0 ? DEAD_MILLIS : LEFT_MILLIS));

        assertThat(cluster.up()).hasSize(nodes - leavers - victims);
        assertThat(stopped.left()).hasSize(cluster.up().size() * leavers).allMatch(millis -> millis <= LEFT_MILLIS);
        assertThat(stopped.dead()).hasSize(cluster.up().size() * victims).allMatch(millis -> millis <= DEAD_MILLIS);
        assertThat(stopped.falseAlarms()).isZero();
    }
}
