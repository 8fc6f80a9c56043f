package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A deployment with a database and default settings goes through random network partitions, symmetric or not, in which
 * nodes stop, crash, pause and start. {@code -Dsim.seeds} plays more seeds than the default.
 */
@Tag("long")
class PartitionScenarioTests {

    private static final Logger log = LoggerFactory.getLogger(PartitionScenarioTests.class);

    private static final int PARTITIONS = 4;

    /** The first seconds of a fault, in which a confirmation may still be valid. */
    private static final long FIRST_MILLIS = 5_000;

    /** A holder gives way, and its successor crashes at once. */
    private static final long MAX_GAP_MILLIS = 35_000;

    /** After the repair, a node takes a member with shards for dead for three more seconds. */
    private static final long REGRESSION_SEED = 121;

    static LongStream seeds() {
        Long one = Long.getLong("sim.seed");
        return one != null
                ? LongStream.of(one)
                : LongStream.concat(LongStream.of(REGRESSION_SEED), LongStream.range(0, Seeds.count(2)))
                        .distinct();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("seeds")
    void onlyOneSideWorksAndNoReminderIsLost(long seed) {
        Random random = new Random(seed);
        try (PartitionedDeployment nodes = new PartitionedDeployment(seed, true)) {
            if (seed % 3 != 0) {
                nodes.cluster.memoryNetwork().enableIcmp(seed % 4 == 1);
            }
            nodes.start(2 + random.nextInt(6));
            long begun = nodes.now();
            for (int i = 0; i < PARTITIONS; i++) {
                List<TestNode> side = partition(nodes, random);
                nodes.advance(1 + random.nextInt(25));
                disturb(nodes, side, random);
                nodes.advance(25);
                long settled = nodes.now();
                nodes.advance(10);
                nodes.cluster.heal();
                nodes.advance(40);
                assertThat(nodes.timeline.duplicates(settled)).isEmpty();
            }
            long overlap = nodes.timeline.longestOverlap();
            long gap = nodes.timeline.longestGap("job", begun, nodes.now());
            log.atInfo().log("Seed {}: longest overlap {} ms, longest gap {} ms", seed, overlap, gap);
            assertThat(overlap).isLessThanOrEqualTo(FIRST_MILLIS);
            assertThat(gap).isLessThanOrEqualTo(MAX_GAP_MILLIS);
            assertThat(nodes.timeline.unfired(nodes.now() - 5_000)).isEmpty();
            assertThat(nodes.leaders()).hasSize(1);
        }
    }

    /** Cuts some nodes off: in both directions, in one, or from all others but one. Returns these nodes. */
    private static List<TestNode> partition(PartitionedDeployment nodes, Random random) {
        List<TestNode> all = new ArrayList<>(nodes.running());
        Collections.shuffle(all, random);
        List<TestNode> side = all.subList(0, 1 + random.nextInt(all.size() - 1));
        List<TestNode> rest = all.subList(side.size(), all.size());
        switch (random.nextInt(5)) {
            case 0 -> side.forEach(from -> rest.forEach(to -> nodes.cluster.cut(from, to)));
            case 1 -> side.forEach(from -> rest.stream().skip(1).forEach(to -> nodes.cluster.cut(from, to)));
            case 2 -> side.forEach(nodes.cluster::partition);
            default -> nodes.cluster.partition(side);
        }
        return side;
    }

    /** Does something to one node. A node that goes is replaced, by one that reaches only those nodes or none. */
    private static void disturb(PartitionedDeployment nodes, List<TestNode> side, Random random) {
        TestNode node = nodes.running().get(random.nextInt(nodes.running().size()));
        int fault = random.nextInt(5);
        if (fault == 0) {
            nodes.cluster.pause(node);
            nodes.advance(1 + random.nextInt(25));
            nodes.cluster.resume(node);
        } else if (fault <= 2) {
            if (fault == 1) {
                nodes.cluster.remove(node);
            } else {
                nodes.kill(node);
            }
            List<TestNode> reached = side.size() == 1 ? side : List.of();
            nodes.start(added -> nodes.others(added).stream()
                    .filter(other -> !reached.contains(other))
                    .forEach(other -> nodes.cluster.cut(added, other)));
        }
    }
}
