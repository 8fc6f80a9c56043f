package io.barrel.p2p.test.overload;

import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.test.evidence.EvidenceDirectory;
import io.barrel.p2p.test.evidence.Table;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Watches a cluster for a minute after a kill, because live nodes may be suspected long after it has settled. */
@Tag("evidence")
class SecondWaveEvidenceTests {

    private static final String NODES = System.getProperty("evidence.overload.nodes", "12,24,50");
    private static final int PERCENT = Integer.getInteger("evidence.wave.percent", 1);
    private static final int SEEDS = Integer.getInteger("evidence.wave.seeds", 3);

    private final Table table =
            new Table("nodes", "share", "seed", "converged_s", "first_suspected_s", "suspected", "marked_dead");

    @Test
    void suspicionsAfterAKill() throws IOException {
        for (String nodes : NODES.split(",", -1)) {
            for (int seed = 1; seed <= SEEDS; seed++) {
                watch(Integer.parseInt(nodes), seed);
            }
        }
        table.write(EvidenceDirectory.named("overload").resolve("waves.csv"));
    }

    private void watch(int nodes, int seed) {
        try (ThrottledCluster cluster = ThrottledCluster.ofPods(nodes, seed)) {
            cluster.fill();
            cluster.advance(Duration.ofSeconds(20));
            cluster.setShare(PERCENT / 100.0);
            cluster.resetRecord();
            Event.KILL.happen(cluster, PERCENT / 100.0);
            String converged = "";
            String firstSuspected = "";
            for (int second = 1; second <= 60; second++) {
                cluster.advance(Duration.ofSeconds(1));
                if (converged.isEmpty() && hasConverged(cluster)) {
                    converged = String.valueOf(second);
                }
                if (firstSuspected.isEmpty() && cluster.suspected() > 0) {
                    firstSuspected = String.valueOf(second);
                }
            }
            table.add(
                    nodes, PERCENT + " %", seed, converged, firstSuspected, cluster.suspected(), cluster.markedDead());
        }
    }

    /** Whether each live node has marked as many members dead as were killed. */
    private static boolean hasConverged(ThrottledCluster cluster) {
        int killed = cluster.size() - cluster.live().size();
        return cluster.live().stream().allMatch(node -> node.p2p().roster().count(MemberStatus.DEAD) >= killed);
    }
}
