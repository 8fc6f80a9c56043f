package io.barrel.p2p.spring.boot.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.barrel.testsupport.Seeds;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * After an ordinary repair every rollout ends, work goes on, and no acknowledged change is lost. {@code -Dsim.seeds}
 * and {@code -Dsim.from} choose a range of seeds. {@code -Dsim.seed} plays one, with its story and the nodes' logs.
 * {@code -Dsim.situation} chooses among the {@linkplain Situation situations}.
 */
@Tag("long")
@Tag("seeds")
class LivenessTests {

    private static final int SEEDS = 200;
    private static final int REPORT_EVERY = 500;

    /** Each special situation gets one seed for this many ordinary ones. */
    private static final int RARITY = 25;

    private final Logger nodes = (Logger) LoggerFactory.getLogger("io.barrel.p2p");
    private final Level level = nodes.getLevel();

    @BeforeEach
    void silenceNodes() {
        nodes.setLevel(Level.WARN);
        nodes.setAdditive(false);
    }

    @AfterEach
    void restoreLog() {
        nodes.setLevel(level);
        nodes.setAdditive(true);
    }

    @ParameterizedTest
    @MethodSource("situations")
    void everyRepairEndsItsIncident(Situation situation) {
        Long single = Long.getLong("sim.seed");
        if (single != null) {
            restoreLog();
            assertThat(Seed.play(single, situation, System.out::println).failure())
                    .isNull();
            return;
        }
        long from = Long.getLong("sim.from", 0);
        int count = situation == Situation.ORDINARY ? Seeds.count(SEEDS) : Math.max(1, Seeds.count(SEEDS) / RARITY);
        List<String> failures = new ArrayList<>();
        Map<Incident, Integer> repaired = new EnumMap<>(Incident.class);
        Map<Incident, Duration> slowest = new EnumMap<>(Incident.class);
        long acknowledged = 0;
        long givenUp = 0;
        long begun = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        for (int played = 1; played <= count; played++) {
            long number = from + played - 1;
            Seed seed = Seed.play(number, situation, line -> {});
            seed.recoveries().forEach((incident, took) -> {
                repaired.merge(incident, 1, Integer::sum);
                slowest.merge(incident, took, Seed::longer);
            });
            acknowledged += seed.acknowledged();
            givenUp += seed.givenUp();
            if (seed.failure() != null) {
                failures.add("-Dsim.situation=" + situation + " -Dsim.seed=" + number + ": " + seed.failure());
                System.out.println(failures.get(failures.size() - 1));
            }
            if (played % REPORT_EVERY == 0 || played == count) {
                long millis = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - begun) / 1_000_000;
                System.out.println(situation + ": " + played + " seeds from " + from + ", " + failures.size()
                        + " failed, " + millis / played
                        + " ms of processor time each, " + acknowledged + " changes acknowledged, " + givenUp
                        + " of them given up\n  repaired: " + repaired + "\n  slowest: " + slowest);
            }
        }

        assertThat(failures).isEmpty();
        assertThat(acknowledged).isPositive();
    }

    static Stream<Situation> situations() {
        String chosen = System.getProperty("sim.situation", "");
        return Stream.of(Situation.values()).filter(situation -> chosen.isEmpty() || chosen.contains(situation.name()));
    }

    @ParameterizedTest
    @ValueSource(longs = {6, 11, 116, 134, 142, 169, 241, 606, 925, 1152, 1207, 3178, 4309, 4856, 5126, 5636})
    void seedThatOnceFailedPasses(long seed) {
        assertThat(Seed.play(seed, Situation.ORDINARY, line -> {}).failure()).isNull();
    }

    @ParameterizedTest
    @ValueSource(longs = {46, 69, 76})
    void nodeThatStartsAfterTheFirstCheckpointSetsNothingAside(long seed) {
        assertThat(Seed.play(seed, Situation.DATABASE_ADDED, line -> {}).failure())
                .isNull();
    }

    @Test
    void seedTellsTheSameStoryEachTime() {
        for (long seed = 0; seed < 5; seed++) {
            assertThat(Seed.play(seed, Situation.ORDINARY, line -> {}))
                    .isEqualTo(Seed.play(seed, Situation.ORDINARY, line -> {}));
        }
    }
}
