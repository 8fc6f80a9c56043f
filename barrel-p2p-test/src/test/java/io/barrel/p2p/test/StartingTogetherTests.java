package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Nodes that start together on a busy host. Each tries others in another order, as behind a DNS name, and joins the
 * first that answers: pairs that found each other must find the others.
 */
class StartingTogetherTests {

    private static final int SEEDS = 100;
    private static final Duration TEN_SECONDS = Duration.ofSeconds(10);

    /** As of a host whose processes wait for their turn. */
    private static final SimTimes BUSY = new SimTimes(1, 150, 1_500, 2_500, 250, 2_000, 30_000);

    @Test
    void nodesThatKnowEachOtherAreOneClusterTenSecondsAfterTheLastStart() {
        for (Duration apart : List.of(Duration.ZERO, Duration.ofMillis(300), Duration.ofSeconds(3))) {
            assertOneCluster(NodeSelector.all(), apart);
        }
    }

    @Test
    void nodesThatKnowOneOnlyAreOneClusterThoughItStartsLast() {
        for (Duration apart : List.of(Duration.ofMillis(300), Duration.ofSeconds(15))) {
            assertOneCluster(NodeSelector.node(4), apart);
        }
    }

    private static void assertOneCluster(NodeSelector contacts, Duration apart) {
        for (long seed = 0; seed < SEEDS; seed++) {
            SimCluster cluster = SimCluster.of(5).seed(seed).times(BUSY).contactsAre(contacts);
            for (int node = 0; node < 5; node++) {
                cluster.start(NodeSelector.node(node)).settle(node < 4 ? apart : TEN_SECONDS);
            }
            assertThat(cluster.connected()).as(cluster::summary).isTrue();
        }
    }
}
