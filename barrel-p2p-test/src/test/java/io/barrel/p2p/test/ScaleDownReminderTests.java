package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.Reminder;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two of five nodes remain and fire all reminders, also if one got a neighbour whose capabilities it did not know. */
class ScaleDownReminderTests {

    private static final int NODES = 5;
    private static final Duration SETTLE = Duration.ofSeconds(10);

    private final SimCluster cluster = SimCluster.of(NODES)
            .seed(1)
            .fullStack(SimSettings.DEFAULT)
            .joinedThrough(first())
            .settle(SETTLE);
    private final ReminderWorkload reminders = new ReminderWorkload(cluster, Duration.ofMillis(10));

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void neighbourThatJoinedDuringARedialCounts(int peer) {
        cluster.stop(node(peer)).settle(SETTLE);
        cluster.protocols()
                .whileRedialling(0, peer, () -> cluster.start(node(peer)).settle(Duration.ofSeconds(1)));

        assertAllFireAfterScaleDown();
    }

    @Test
    void lossOfANeighbourThatNeverCountedChangesNothing() {
        cluster.stop(node(4)).settle(SETTLE);
        cluster.protocols()
                .whileRedialling(
                        0,
                        4,
                        () -> cluster.start(node(4))
                                .settle(Duration.ofSeconds(1))
                                .stop(node(4))
                                .settle(SETTLE));
        cluster.start(node(4)).settle(SETTLE);

        assertAllFireAfterScaleDown();
    }

    private void assertAllFireAfterScaleDown() {
        cluster.up().forEach(reminders::handle);
        cluster.settle(SETTLE);
        for (int i = 0; i < 100; i++) {
            reminders.schedule(0, "r" + i, Reminder.in(SETTLE));
        }

        cluster.settle(Duration.ofSeconds(1)).stop(node(2, 3, 4)).settle(Duration.ofSeconds(70));

        assertThat(reminders.acknowledged()).hasSize(100);
        assertThat(reminders.missing()).isEmpty();
    }
}
