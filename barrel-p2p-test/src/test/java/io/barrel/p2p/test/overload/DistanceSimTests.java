package io.barrel.p2p.test.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.test.overload.ThrottledCluster.Node;
import io.barrel.testsupport.LogCapture;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes back off for an overload, and not for their distance. */
@Tag("long")
class DistanceSimTests {

    private static final long SEED = Long.getLong("sim.seed", 1);

    private final ThrottledCluster cluster = ThrottledCluster.ofPods(24, SEED);

    @AfterEach
    void close() {
        cluster.close();
    }

    /** The round trips take 280 ms from the start, or only when the links are open already. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void garbageCollectionsOfDistantNodesDelayNoFailover(boolean fromTheStart) {
        Duration oneWay = Duration.ofMillis(140);
        if (fromTheStart) {
            cluster.setLatency(oneWay);
        }
        cluster.fill();
        cluster.setLatency(oneWay);
        cluster.collectGarbage(Duration.ofMillis(200), Duration.ofSeconds(2), SEED);
        cluster.advance(Duration.ofSeconds(15));

        cluster.partition(cluster.live().stream().filter(Node::isLeader).toList());

        // The idle timeout and a suspicion, and the round trips of a redial, the broadcasts and the election.
        Duration usual = Duration.ofSeconds(2 + 3 + 3);
        assertThat(cluster.await(() -> cluster.live().stream().anyMatch(Node::isLeader), usual))
                .isTrue();
        assertThat(cluster.live()).noneMatch(Node::isBackingOff);
    }

    @Test
    void nodeWhoseLinksWereAllOpenedDuringAnOverloadBacksOffUntilItEnds() {
        cluster.fill();
        try (LogCapture log = new LogCapture("io.barrel.p2p.engine.Backoff")) {
            cluster.stutter();
            cluster.setLatency(Duration.ofMillis(250));
            Node node = cluster.start(1, Duration.ZERO).get(0);

            assertThat(cluster.await(node::isBackingOff, Duration.ofSeconds(20)))
                    .isTrue();

            cluster.setLatency(Duration.ZERO);

            assertThat(cluster.await(() -> !node.isBackingOff(), Duration.ofSeconds(30)))
                    .isTrue();
            assertThat(log.messages())
                    .filteredOn(line -> line.startsWith(node.name().value()))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("is short of CPU time"),
                            line -> assertThat(line).contains("no longer backs off"));
        }
    }
}
