package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.fail;

import io.barrel.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Hundreds of small clusters to which random things happen in random order: crashes, starts, leaves, joins of each
 * other at the same moment, cut-off nodes, replaced links that lose what is in flight; in a second range of scenarios
 * also stopped and slow nodes, loss one way, duplicates, messages that overtake each other, several islands; in a
 * third full nodes that broadcast, write and offer services meanwhile; in a fourth their clocks are wrong for a while;
 * in a fifth their applications talk to each other. After each input of each node its invariants are checked; when all
 * has been quiet for a while, the overlay must be whole and symmetric, and full nodes must know the same and the
 * truth.
 *
 * <p>{@code -Dsim.seed=42} runs one seed, {@code -Dsim.seeds=100000} runs that many from 0, or from {@code -Dsim.from}.
 * Seeds that failed once stay in {@link #REGRESSIONS}.
 */
@Tag("long")
@Tag("seeds")
class RandomScenarioTests {

    private static final int SEEDS = 100;

    /** Full nodes take longer. */
    private static final int WHOLE_SEEDS = 40;

    private static final int CLOCK_SEEDS = 12;

    private static final int CLAIM_SEEDS = 20;

    /** A node accepts an edge while the other one ends the link and makes another. */
    private static final long CLAIM_REGRESSION = 3905;

    private static final int MAP_SEEDS = 12;

    private static final int STORE_SEEDS = 12;

    /** Incarnations, services and edges of nodes whose clocks were corrected, each of which once stayed behind. */
    private static final long[] CLOCK_REGRESSIONS = {52, 85, 1384, 2044, 2650, 3149};

    /** Farewells that were announced and never fetched; a node that forgot what it offered before it had joined. */
    private static final long[] WHOLE_REGRESSIONS = {271, 441, 646, 2304};

    /** Seeds that once failed. */
    private static final long[] REGRESSIONS = {230, 2364, 3898, 3938, 4083, 6265, 9322, 13402};

    private static LongStream range(long from, int many) {
        return LongStream.range(from, from + Seeds.count(many));
    }

    private static LongStream seeds(int many, long... regressions) {
        Long one = Long.getLong("sim.seed");
        return one != null
                ? LongStream.of(one)
                : LongStream.concat(range(Long.getLong("sim.from", 0), many), LongStream.of(regressions));
    }

    @Test
    void whateverHappensTheOverlayEndsConnectedAndSymmetric() {
        play(seeds(SEEDS, REGRESSIONS), Scenario::new);
    }

    @Test
    void overlayRecoversFromPausesLossAndReordering() {
        play(seeds(SEEDS), FaultScenario::new);
    }

    /** Rosters, services and maps are correct, each broadcast is delivered once, and no event was wrong meanwhile. */
    @Test
    void allNodesConvergeUnderRandomFaults() {
        play(seeds(WHOLE_SEEDS, WHOLE_REGRESSIONS), FullStackScenario::new);
    }

    /** Each message is handled once at most and in its order, each call ends once, and all answer all in the end. */
    @Test
    void messagesKeepTheirGuarantees() {
        play(seeds(WHOLE_SEEDS), MessagingScenario::new);
    }

    /** Fences only rise, and in the end each seat has one holder, whom all nodes know. */
    @Test
    void claimsEndWithOneHolderOfEachSeat() {
        play(seeds(CLAIM_SEEDS, CLAIM_REGRESSION), ClaimScenario::new);
    }

    /** All nodes read the same, and nothing of those that are gone. */
    @Test
    void mapsOfTheApplicationConverge() {
        play(seeds(MAP_SEEDS), MapScenario::new);
    }

    /** What was on disk according to its node is there after each restart, though disks fail. */
    @Test
    void nothingStoredIsLost() {
        play(seeds(STORE_SEEDS), StoreScenario::new);
    }

    @Test
    void wrongClocksLeaveNothingBehind() {
        play(seeds(CLOCK_SEEDS, CLOCK_REGRESSIONS), ClockScenario::new);
    }

    private static void play(LongStream seeds, LongFunction<Scenario> scenarios) {
        List<String> failures = new ArrayList<>();
        seeds.forEach(seed -> {
            Scenario scenario = scenarios.apply(seed);
            assertThatCode(() -> check(seed, scenario, failures))
                    .as("seed %d, %s", seed, scenario)
                    .doesNotThrowAnyException();
        });
        if (!failures.isEmpty()) {
            fail(failures.size() + " runs ended badly:\n" + String.join("\n", failures));
        }
    }

    private static void check(long seed, Scenario scenario, List<String> failures) {
        List<String> faults = scenario.faults();
        if (!faults.isEmpty()) {
            failures.add("seed " + seed + ", " + scenario + ":\n  " + String.join("\n  ", faults));
        }
    }
}
