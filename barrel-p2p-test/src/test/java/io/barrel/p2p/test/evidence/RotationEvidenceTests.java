package io.barrel.p2p.test.evidence;

import static io.barrel.p2p.test.NodeSelector.first;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.test.OverlayGraph;
import io.barrel.p2p.test.SimCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes that join faster than their walks travel are linked to each other: an overlay of long ways. What rotating edges
 * make of it.
 */
@Tag("evidence")
class RotationEvidenceTests {

    private static final int NODES = Integer.getInteger("evidence.rotation.nodes", 3_000);
    private static final int MINUTES = 30;
    private static final int STEP = 2;

    private final Path directory = EvidenceDirectory.named("rotation");
    private final Table table = new Table(
            "rotate_period", "minutes", "average_shortest_path", "max_hops", "clustering_coefficient", "components");

    @Test
    void rotatingEdgesMixTheOverlayAfterABurstOfJoins() throws IOException {
        double withoutRotation = run("never", Duration.ofDays(1));
        double rotating = run("5 min", HyParViewConfig.DEFAULT.rotatePeriod());
        table.write(directory.resolve("rotation.csv"));
        assertThat(rotating).isLessThan(withoutRotation);
    }

    private double run(String name, Duration period) {
        SimCluster cluster = SimCluster.of(NODES)
                .seed(1)
                .config(HyParViewConfig.DEFAULT.withRotatePeriod(period))
                .joinedThrough(first());
        double averagePath = 0;
        for (int minute = 1; minute <= 1 + MINUTES; minute += STEP) {
            cluster.settle(Duration.ofMinutes(minute == 1 ? 1 : STEP));
            OverlayGraph graph = cluster.overlay();
            averagePath = graph.averagePath(graph.sample(100, new SplittableRandom(1)));
            table.add(
                    name,
                    minute,
                    averagePath,
                    Floods.through(graph, 100).maxHops(),
                    graph.clusteringCoefficient(),
                    graph.components().size());
        }
        return averagePath;
    }
}
