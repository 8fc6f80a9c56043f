package io.barrel.p2p.test;

import io.barrel.p2p.test.DeploymentScenario.Step;
import io.barrel.p2p.test.Violation.Kind;
import io.barrel.testsupport.Seeds;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Plays seeds of the {@link DeploymentScenario} and prints the progress. {@code -Dsim.seeds} and {@code -Dsim.from}
 * choose a range. {@code -Dsim.seed} plays one seed, or several with commas, and prints what happened in the fewest
 * steps that still fail. {@code -Dsim.shrink=DELETED} prints those steps for each seed with that {@linkplain Kind kind}
 * of violation.
 */
final class DeploymentSeeds {

    private static final int SEEDS = 100;
    private static final int REPORT_EVERY = 500;

    private final List<String> failures = new ArrayList<>();
    private DeploymentCounts counts = DeploymentCounts.NONE;

    /** Runs without JUnit, and exits with 1 if a seed fails. */
    public static void main(String[] arguments) {
        System.exit(new DeploymentSeeds().playChosen().isEmpty() ? 0 : 1);
    }

    /** Returns a line for each seed that failed. */
    List<String> playChosen() {
        String single = System.getProperty("sim.seed");
        if (single != null) {
            Arrays.stream(single.split(",")).forEach(seed -> play(Long.parseLong(seed), true));
            return failures;
        }
        long from = Long.getLong("sim.from", 0);
        long seeds = Seeds.count(SEEDS);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long begun = threads.getCurrentThreadCpuTime();
        for (long played = 1; played <= seeds; played++) {
            play(from + played - 1, false);
            if (played % REPORT_EVERY == 0 || played == seeds) {
                System.out.printf(
                        Locale.ROOT,
                        "%d seeds from %d, %d failed, %.1f ms of processor time each, %s%n",
                        played,
                        from,
                        failures.size(),
                        (threads.getCurrentThreadCpuTime() - begun) / 1e6 / played,
                        counts);
            }
        }
        return failures;
    }

    DeploymentCounts counts() {
        return counts;
    }

    private void play(long seed, boolean withStory) {
        DeploymentScenario scenario = new DeploymentScenario(seed, DeploymentScenario.steps(seed));
        counts = counts.plus(scenario.deployment().counts());
        List<Violation> violations = scenario.violations();
        if (violations.isEmpty()) {
            return;
        }
        List<Kind> kinds =
                Arrays.stream(Kind.values()).filter(scenario::violates).toList();
        String failure = "seed " + seed + ", " + violations.size() + " in all: "
                + kinds.stream()
                        .flatMap(kind -> violations.stream()
                                .filter(found -> found.kind() == kind)
                                .limit(1))
                        .map(Violation::toString)
                        .collect(Collectors.joining("; "));
        failures.add(failure);
        System.out.println(failure);
        String chosen =
                System.getProperty("sim.shrink", withStory ? kinds.get(0).name() : "");
        kinds.stream().filter(kind -> kind.name().equals(chosen)).forEach(kind -> explain(seed, kind, withStory));
    }

    private static void explain(long seed, Kind kind, boolean withStory) {
        List<Step> steps = DeploymentScenario.shrink(seed, kind);
        DeploymentScenario shortest = new DeploymentScenario(seed, steps);
        if (withStory) {
            shortest.deployment().trace().forEach(System.out::println);
        }
        List<Violation> found = shortest.violations().stream()
                .filter(violation -> violation.kind() == kind)
                .toList();
        System.out.println("seed " + seed + " needs "
                + steps.stream().map(step -> step.action().name()).collect(Collectors.joining(" "))
                + " for " + found.size() + " like " + found.get(0));
    }
}
