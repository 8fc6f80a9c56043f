package io.barrel.p2p.test.evidence;

import static io.barrel.p2p.test.NodeSelector.first;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.test.ScaleDown;
import io.barrel.p2p.test.SimCluster;
import io.barrel.p2p.test.SimSettings;
import io.barrel.p2p.test.SimTimes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When the others know who left, if many nodes stop within a second. {@code -Devidence.leaving.seeds=1} shrinks it. */
@Tag("evidence")
class ScaleDownEvidenceTests {

    private static final int SEEDS = Integer.getInteger("evidence.leaving.seeds", 10);
    private static final int NODES = 100;
    private static final int WITHIN = 1_000;
    private static final SimTimes TIMES = new SimTimes(1, 20, 2_000, 2_500, 1_000, 3_000, 30_000);

    @Test
    void remainingNodesLearnOfEachLeaveWithinSeconds() throws IOException {
        Table table = new Table(
                "stopped_percent",
                "of_them_killed",
                "left_p50_ms",
                "left_p99_ms",
                "left_most_ms",
                "dead_p50_ms",
                "dead_p99_ms",
                "dead_most_ms",
                "stop_p50_ms",
                "stop_most_ms");
        for (int stopped : new int[] {10, 50, 80, 95, 99}) {
            for (int killed : new int[] {0, stopped / 2}) {
                List<Long> left = new ArrayList<>();
                List<Long> dead = new ArrayList<>();
                List<Long> stops = new ArrayList<>();
                for (int seed = 1; seed <= SEEDS; seed++) {
                    SimCluster cluster = SimCluster.of(NODES)
                            .seed(seed)
                            .times(TIMES)
                            .fullStack(SimSettings.DEFAULT.withPrefilledRosters())
                            .joinedThrough(first())
                            .settle(Duration.ofMinutes(1));
                    ScaleDown run =
                            ScaleDown.of(cluster, stopped - killed, killed, WITHIN, seed, Duration.ofSeconds(20));
                    left.addAll(run.left());
                    dead.addAll(run.dead());
                    stops.addAll(run.stops());
                    assertThat(run.falseAlarms()).isZero();
                }
                table.add(
                        stopped,
                        killed,
                        percentile(left, 50),
                        percentile(left, 99),
                        percentile(left, 100),
                        percentile(dead, 50),
                        percentile(dead, 99),
                        percentile(dead, 100),
                        percentile(stops, 50),
                        percentile(stops, 100));
            }
        }
        table.write(EvidenceDirectory.named("leaving").resolve("leaving.csv"));
    }

    /** Who never knew counts as the latest; empty if there is nobody to know of. */
    private static String percentile(List<Long> times, int percent) {
        times.sort(null);
        if (times.isEmpty()) {
            return "";
        }
        long time = times.get((int) Math.ceil(percent / 100.0 * times.size()) - 1);
        return time == Long.MAX_VALUE ? "never" : Long.toString(time);
    }
}
