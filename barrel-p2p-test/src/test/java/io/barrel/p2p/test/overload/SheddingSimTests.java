package io.barrel.p2p.test.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.test.overload.ThrottledCluster.Node;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** While a slot is free, a handshake that waits for its peer never counts towards shedding. */
@Tag("long")
class SheddingSimTests {

    private static final int BEHIND_FIREWALL = 40;

    @Test
    void unansweredHandshakesOfAThrottledSeedNodeLockNobodyOut() {
        try (ThrottledCluster cluster = ThrottledCluster.ofPods(1, Long.getLong("sim.seed", 1))) {
            cluster.fill();
            Node seed = cluster.live().get(0);
            for (int i = 0; i < BEHIND_FIREWALL; i++) {
                cluster.dropPacketsTo(cluster.start(1, Duration.ZERO));
                cluster.advance(Duration.ofMillis(100));
            }
            cluster.stutter();
            cluster.advance(Duration.ofSeconds(1));
            assertThat(seed.p2p().transport().pendingHandshakes()).isGreaterThanOrEqualTo(BEHIND_FIREWALL / 2);

            List<Node> healthy = cluster.start(3, Duration.ofMillis(500));
            cluster.advance(Duration.ofSeconds(2));

            assertThat(healthy)
                    .allMatch(node -> node.p2p().connections().stream()
                            .anyMatch(link -> link.peer().equals(seed.name())));
            assertThat(seed.p2p().transport().handshakesShed()).isZero();
        }
    }
}
