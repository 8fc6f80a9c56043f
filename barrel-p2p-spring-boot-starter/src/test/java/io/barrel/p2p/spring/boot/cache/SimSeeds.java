package io.barrel.p2p.spring.boot.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.Seeds;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Plays scenarios. {@code -Dsim.seed=42} runs one seed, {@code -Dsim.seeds=100000} runs that many from 0, or from
 * {@code -Dsim.from}. The first seed that fails is reduced to the steps that the failure needs, and printed.
 */
final class SimSeeds {

    /** A reset before the first use of a cache, and a cached null that code takes for a miss. */
    private static final long[] REGRESSIONS = {6894, 9563, 20420};

    private SimSeeds() {}

    static void assertAllPass(SimNodes nodes, int defaultCount) {
        List<Long> failed = seeds(defaultCount)
                .filter(seed -> SimRun.play(SimScenario.of(seed), nodes).failed())
                .boxed()
                .toList();

        assertThat(failed)
                .withFailMessage(() -> "%d seeds failed: %s%n-Dsim.seed=%d, reduced:%n%s"
                        .formatted(
                                failed.size(),
                                failed.stream().limit(20).toList(),
                                failed.get(0),
                                reduce(SimScenario.of(failed.get(0)), nodes)))
                .isEmpty();
    }

    private static LongStream seeds(int defaultCount) {
        Long one = Long.getLong("sim.seed");
        long from = Long.getLong("sim.from", 0);
        LongStream range = LongStream.range(from, from + Seeds.count(defaultCount));
        return one != null
                ? LongStream.of(one)
                : LongStream.concat(range, LongStream.of(REGRESSIONS)).distinct();
    }

    /** The run of the fewest steps that still fail. */
    static SimRun reduce(SimScenario scenario, SimNodes nodes) {
        return scenario.smaller()
                .filter(smaller -> SimRun.play(smaller, nodes).failed())
                .findFirst()
                .map(smaller -> reduce(smaller, nodes))
                .orElseGet(() -> SimRun.play(scenario, nodes));
    }
}
