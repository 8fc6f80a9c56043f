package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.engine.NodeState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OverlappingJoinsTests {

    @Test
    void nodeThatItsSeedNodeDropsReportsNoIsolation() {
        try (InMemoryCluster cluster = TestCluster.builder(10)
                .seed(1)
                .configure((node, index) -> node.contactNodes(List.of()))
                .inMemory()) {
            cluster.latency(Duration.ofMillis(20), Duration.ofMillis(40));
            cluster.nodes().stream()
                    .skip(1)
                    .forEach(
                            node -> node.p2p().membership().join(cluster.node(0).contact()));
            int withoutNeighbour = 0;
            for (int step = 0; step < 300; step++) {
                cluster.advance(Duration.ofMillis(10));
                for (TestNode node : cluster.nodes()) {
                    if (node.p2p().node().orElseThrow().state() == NodeState.ISOLATED) {
                        withoutNeighbour++;
                        assertThat(node.p2p().problems().current()).isEmpty();
                    }
                }
            }
            assertThat(withoutNeighbour).isPositive();
        }
    }
}
