package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.test.KeyedScenario.Fault;
import io.barrel.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays seeds of the {@link KeyedScenario} for each fault. {@code -Dsim.seed} plays one. */
@Tag("long")
@Tag("seeds")
class KeyedScenarioTests {

    @ParameterizedTest
    @EnumSource
    void withoutADatabase(Fault fault) {
        play(fault, false);
    }

    @ParameterizedTest
    @EnumSource
    void withADatabase(Fault fault) {
        play(fault, true);
    }

    private static void play(Fault fault, boolean withDatabase) {
        Long single = Long.getLong("sim.seed");
        List<String> failures = new ArrayList<>();
        int[] totals = new int[3];
        for (long seed : (single == null ? LongStream.range(0, Seeds.count(8)) : LongStream.of(single)).toArray()) {
            KeyedScenario scenario = new KeyedScenario(seed, fault, withDatabase);
            scenario.violations.stream()
                    .limit(single == null ? 1 : 10)
                    .forEach(found -> failures.add("seed " + seed + ": " + found));
            totals[0] += scenario.grants;
            totals[1] += scenario.lost;
            totals[2] += scenario.overlaps;
        }
        System.out.printf(
                "%s, database %s: %d grants, %d lost, %d overlaps%n",
                fault, withDatabase, totals[0], totals[1], totals[2]);
        assertThat(failures).isEmpty();
        assertThat(totals[0]).isPositive();
    }
}
