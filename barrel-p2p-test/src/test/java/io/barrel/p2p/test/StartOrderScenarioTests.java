package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays 100 seeds of the {@link StartOrderScenario}. {@code -Dsim.seed} plays one, and prints what happened. */
@Tag("long")
@Tag("seeds")
class StartOrderScenarioTests {

    @ParameterizedTest
    @ValueSource(longs = {25, 34, 35, 69, 108, 132, 245, 314})
    void seedThatOnceFailedPasses(long seed) {
        assertThat(new StartOrderScenario(seed).deployment.violations()).isEmpty();
    }

    @Test
    void noStartServesOldDataOrWaitsWithoutNeed() {
        Long single = Long.getLong("sim.seed");
        List<String> failures = new ArrayList<>();
        DeploymentCounts counts = DeploymentCounts.NONE;
        int waits = 0;
        long slowest = 0;
        for (long seed : (single == null ? LongStream.range(0, Seeds.count(100)) : LongStream.of(single)).toArray()) {
            StartOrderScenario scenario = new StartOrderScenario(seed);
            scenario.deployment.violations().stream()
                    .limit(1)
                    .forEach(found -> failures.add("seed " + seed + ": " + found));
            counts = counts.plus(scenario.deployment.counts());
            waits += scenario.waits;
            slowest = Math.max(slowest, scenario.slowestMillis);
            if (single != null) {
                scenario.deployment.trace().forEach(System.out::println);
            }
        }
        System.out.println(waits + " starts waited, the slowest took " + slowest + " ms, " + counts);

        assertThat(failures).isEmpty();
        assertThat(counts.acknowledged()).isPositive();
    }
}
