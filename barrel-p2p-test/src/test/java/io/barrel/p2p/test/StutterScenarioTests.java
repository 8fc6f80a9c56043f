package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The host of the leader stutters at random, on a sound network. {@code -Dsim.seeds} plays more than the default. */
@Tag("long")
class StutterScenarioTests {

    /** Mostly small clusters, and one that is larger than an active view. */
    private static final int[] SIZES = {2, 2, 3, 3, 3, 3, 4, 4, 5, 7};

    /**
     * Pauses below a second (27, 57), broadcasts that are lost with a link (31), a hand-over that is read late (664),
     * a result that is only announced (5000), and a late reconnect (6434).
     */
    private static final long[] REGRESSIONS = {27, 31, 57, 664, 5000, 6434};

    static LongStream seeds() {
        Long one = Long.getLong("sim.seed");
        long from = Long.getLong("sim.from", 0);
        return one != null
                ? LongStream.of(one)
                : LongStream.concat(LongStream.of(REGRESSIONS), LongStream.range(from, from + Seeds.count(20)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("seeds")
    void replacedNodeBeginsNoWorkAndDisplacesNobody(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int size = SIZES[random.nextInt(SIZES.length)];
        try (InMemoryCluster cluster = TestCluster.builder(size).seed(seed).inMemory()) {
            WorkRecord work = new WorkRecord(cluster);
            List<TestNode> sick = new ArrayList<>(List.of(work.leader()));
            List<TestNode> healthy = new ArrayList<>(cluster.nodes());
            healthy.removeAll(sick);
            if (size > 2 && random.nextInt(4) == 0) {
                sick.add(healthy.remove(random.nextInt(healthy.size())));
            }
            work.order(healthy.get(0), Duration.ofSeconds(2));

            for (int fault = 0; fault < 2; fault++) {
                Duration duration = Duration.ofSeconds(random.nextInt(2, 16));
                Stutter.random(random).begin(cluster, sick, duration);
                work.order(healthy.get(0), duration);
            }
            work.order(healthy.get(0), Duration.ofSeconds(5));
            work.awaitProgress(Duration.ofSeconds(15));

            assertThat(work.staleCalls)
                    .as("calls beside a successor, seed %d: %s", seed, work.terms)
                    .isEmpty();
            assertThat(work.terms)
                    .as("leaderships of healthy nodes, seed %d", seed)
                    .filteredOn(term -> healthy.contains(term.node()))
                    .allMatch(term -> term.leadership().isHeld());
            // Only a run whose node has paused before it could report the result may be repeated.
            assertThat(work.runs.values())
                    .as("repeated runs, seed %d", seed)
                    .filteredOn(runs -> runs.size() > 1)
                    .allMatch(runs -> runs.stream().limit(runs.size() - 1L).allMatch(run -> sick.contains(run.node())));
        }
    }
}
