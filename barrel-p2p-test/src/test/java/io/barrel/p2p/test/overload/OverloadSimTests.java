package io.barrel.p2p.test.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters whose nodes are short of CPU time recover by themselves. */
@Tag("long")
@Tag("extended")
class OverloadSimTests {

    private static final long SEED = Long.getLong("sim.seed", 1);
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void quarterOfThrottledNodesStopsOrIsKilledAndNoOtherIsMarkedDead() {
        try (ThrottledCluster cluster = ThrottledCluster.ofPods(60, SEED)) {
            cluster.fill();
            for (Event event : new Event[] {Event.STOP, Event.KILL}) {
                Outcome outcome = event.measure(cluster, 0.02, LIMIT);

                assertThat(outcome.isSettled()).as("%s: %s", event, outcome).isTrue();
                assertThat(outcome.markedDead()).as("%s: %s", event, outcome).isZero();
            }
        }
    }

    @Test
    void seedNodesSurviveACrowdOfNewNodes() {
        try (ThrottledCluster cluster = ThrottledCluster.ofPods(100, SEED)) {
            Outcome outcome = Event.START.measure(cluster, 0.05, LIMIT);

            assertThat(outcome.isSettled()).as("%s", outcome).isTrue();
            assertThat(outcome.markedDead()).as("%s", outcome).isZero();
        }
    }

    @Test
    void joinsAndLeavesTakeFewDials() {
        try (ThrottledCluster cluster = ThrottledCluster.ofPods(60, SEED)) {
            cluster.fill();
            cluster.advance(Duration.ofSeconds(30));

            Outcome joins = Outcome.of(cluster, () -> cluster.start(10, Duration.ofSeconds(2)), LIMIT);
            Outcome leaves = Outcome.of(cluster, () -> stopOneByOne(cluster, 10), LIMIT);

            assertThat(joins.dials(DialCause.SEED) + joins.dials(DialCause.WALK) + joins.dials(DialCause.PROMOTION))
                    .as("%s", joins)
                    .isBetween(10 * 6, 10 * 12);
            assertThat(leaves.dials(DialCause.PROMOTION)).as("%s", leaves).isBetween(10 * 3, 10 * 25);
        }
    }

    private static void stopOneByOne(ThrottledCluster cluster, int count) {
        for (int i = 0; i < count; i++) {
            cluster.stop(cluster.live().subList(10, 11));
            cluster.advance(Duration.ofSeconds(2));
        }
    }

    @Test
    void sameSeedGivesTheSameRun() {
        assertThat(rollingUpdate()).isEqualTo(rollingUpdate()).matches(Outcome::isSettled);
    }

    private static Outcome rollingUpdate() {
        try (ThrottledCluster cluster = ThrottledCluster.ofPods(8, SEED)) {
            cluster.fill();
            return Event.ROLLING_UPDATE.measure(cluster, 0.02, LIMIT);
        }
    }
}
