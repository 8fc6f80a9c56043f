package io.barrel.p2p.test.evidence;

import static io.barrel.p2p.test.NodeSelector.all;
import static io.barrel.p2p.test.NodeSelector.any;
import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.state.claim.ClaimOptions;
import io.barrel.p2p.internal.state.claim.ClaimOptions.Placement;
import io.barrel.p2p.test.SeatWorkload;
import io.barrel.p2p.test.SimCluster;
import io.barrel.p2p.test.SimSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Failover time, and what moves shards (docs/contributing/protocol.md, Claims). {@code -Devidence.claim.hours=1}
 * shrinks it.
 */
@Tag("evidence")
class ClaimEvidenceTests {

    private static final int HOURS = Integer.getInteger("evidence.claim.hours", 24);
    private static final int SEEDS = Integer.getInteger("evidence.claim.seeds", 500);
    private static final String GROUP = "g";
    private static final int SHARDS = 256;
    private static final ClaimOptions ELECTION = new ClaimOptions(1, Placement.FIRST, false, 0, false, 1, 0, false);
    private static final ClaimOptions DIVISION =
            new ClaimOptions(SHARDS, Placement.SPREAD, true, 0, false, 1, 10_000, false);

    private final Path directory = EvidenceDirectory.named("claims");

    private static SimCluster joined(int nodes, long seed) {
        return SimCluster.of(nodes)
                .seed(seed)
                .fullStack(SimSettings.DEFAULT)
                .joinedThrough(first())
                .contactsAre(all())
                .settle(Duration.ofMinutes(1));
    }

    private static void enterAll(SeatWorkload watch, int nodes, ClaimOptions options) {
        SeatWorkload.nodes(nodes).forEach(node -> watch.enter(node, options));
    }

    @Test
    void leaderStaysForADayOfLostPackets() throws IOException {
        int nodes = 100;
        SimCluster cluster = joined(nodes, 1).loss(0.01);
        SeatWorkload watch = SeatWorkload.of(cluster, GROUP);
        enterAll(watch, nodes, ELECTION);
        cluster.settle(Duration.ofHours(HOURS));
        new Table("nodes", "virtual_hours", "loss", "grants")
                .add(nodes, HOURS, 0.01, watch.grants())
                .write(directory.resolve("day.csv"));
        assertThat(watch.grants()).isEqualTo(1);
        watch.assertSettled(1);
    }

    /** Ten nodes that start at the same moment, and campaign before they know anybody. */
    @Test
    void coldStartNeverGrantsTwice() throws IOException {
        int nodes = 10;
        List<Long> times = new ArrayList<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            SimCluster cluster = SimCluster.of(nodes).seed(seed).fullStack(SimSettings.DEFAULT);
            SeatWorkload watch = SeatWorkload.of(cluster, GROUP);
            cluster.startedAtOnceThrough(any(3)).contactsAre(all());
            long begun = cluster.now();
            enterAll(watch, nodes, ELECTION);
            while (watch.grants() == 0 && cluster.now() - begun < 60_000) {
                cluster.settle(Duration.ofMillis(50));
            }
            times.add(cluster.now() - begun);
            cluster.settle(Duration.ofMinutes(1));
            assertThat(watch.overlaps()).as("seed %s", seed).isEmpty();
            watch.assertSettled(1);
        }
        new Table("nodes", "starts", "two_at_once", "first_p50_ms", "first_p99_ms", "first_most_ms")
                .add(nodes, SEEDS, 0, at(times, 50), at(times, 99), at(times, 100))
                .write(directory.resolve("cold-starts.csv"));
    }

    @Test
    void leaderIsReplaced() throws IOException {
        int nodes = 10;
        SimCluster cluster = joined(nodes, 3);
        SeatWorkload watch = SeatWorkload.of(cluster, GROUP);
        enterAll(watch, nodes, ELECTION);
        cluster.settle(Duration.ofSeconds(5));
        Table table = new Table("what", "times", "gap_p50_ms", "gap_p99_ms", "gap_most_ms");
        for (boolean killed : new boolean[] {true, false}) {
            watch.takeGaps();
            for (int i = 0; i < 200; i++) {
                int leader = watch.holders(0).get(0);
                if (killed) {
                    cluster.crash(node(leader));
                    watch.gone(leader);
                } else {
                    cluster.leave(node(leader));
                }
                cluster.settle(Duration.ofSeconds(15));
                if (!killed) {
                    cluster.crash(node(leader));
                }
                cluster.start(node(leader)).settle(Duration.ofSeconds(10));
                watch.enter(leader, ELECTION);
                cluster.settle(Duration.ofSeconds(5));
            }
            List<Long> gaps = watch.takeGaps();
            assertThat(gaps).hasSize(200);
            table.add(killed ? "killed" : "left", gaps.size(), at(gaps, 50), at(gaps, 99), at(gaps, 100));
        }
        table.write(directory.resolve("replaced.csv"));
        assertThat(watch.overlaps()).isEmpty();
        assertThat(watch.backwards()).isEmpty();
    }

    @Test
    void shardsMoveOnlyWhereTheyMust() throws IOException {
        int nodes = 10;
        SimCluster cluster = joined(nodes + 1, 4);
        SeatWorkload watch = SeatWorkload.of(cluster, GROUP);
        enterAll(watch, nodes, DIVISION);
        cluster.settle(Duration.ofMinutes(1));
        Table table = new Table("what", "moved", "fullest_of_even_share", "gap_p50_ms", "gap_p99_ms", "gap_most_ms");
        watch.takeGaps();
        int granted = watch.grants();
        watch.enter(nodes, DIVISION);
        cluster.settle(Duration.ofMinutes(1));
        row(table, "one joins", watch, granted);
        granted = watch.grants();
        cluster.leave(node(nodes)).settle(Duration.ofMinutes(1)).crash(node(nodes));
        watch.gone(nodes);
        row(table, "one leaves", watch, granted);
        granted = watch.grants();
        SplittableRandom random = new SplittableRandom(4);
        for (int node = 0; node < nodes; node++) {
            cluster.leave(node(node)).settle(Duration.ofSeconds(5)).crash(node(node));
            watch.gone(node);
            cluster.start(node(node)).settle(Duration.ofMillis(10_000 + random.nextInt(5_000)));
            watch.enter(node, DIVISION);
            cluster.settle(Duration.ofSeconds(30));
        }
        row(table, "all restart in turn", watch, granted);
        table.write(directory.resolve("shards.csv"));
        assertThat(watch.overlaps()).isEmpty();
        assertThat(watch.grants() - granted).isLessThanOrEqualTo(2 * SHARDS);
    }

    private static void row(Table table, String what, SeatWorkload watch, int before) {
        List<Long> gaps = watch.takeGaps();
        table.add(
                what,
                watch.grants() - before,
                Math.round(100 * watch.unevenness(SHARDS)) / 100.0,
                at(gaps, 50),
                at(gaps, 99),
                at(gaps, 100));
    }

    private static long at(List<Long> times, int percent) {
        List<Long> sorted = times.stream().sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get(Math.max(0, (sorted.size() * percent + 99) / 100 - 1));
    }
}
