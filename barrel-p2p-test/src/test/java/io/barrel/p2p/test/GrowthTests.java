package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.test.GrowthScenario.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An input costs what it changes. A method that walks all things of a kind for each of them does a hundred times the
 * work at ten times the size, and a failure names that method.
 */
@Tag("long")
@Tag("extended")
class GrowthTests {

    private static final int FACTOR = 10;

    /** Leaves room for logarithms, and for hashing that spreads a few things unevenly. */
    private static final int MAX_GROWTH = 25;

    /** A method with less than this share of an event's work may grow faster, as a search in a bounded list does. */
    private static final double NEGLIGIBLE = 0.01;

    private static final WorkCounter LOADER = new WorkCounter();

    @ParameterizedTest
    @EnumSource
    void workGrowsNoFasterThanTheNumberOfThings(Kind kind) throws Exception {
        int size = FACTOR * kind.size;
        Map<String, Map<String, Long>> small = run(kind, kind.size);
        Map<String, Map<String, Long>> large = run(kind, size);
        List<String> walks = new ArrayList<>();
        large.forEach((event, counts) -> {
            long total = counts.values().stream().mapToLong(count -> count).sum()
                    - counts.getOrDefault(GrowthScenario.ALLOCATED, 0L);
            new TreeMap<>(counts).forEach((what, count) -> {
                long before = baseline(small, event, what);
                if (count > MAX_GROWTH * before + NEGLIGIBLE * total) {
                    walks.add("%s: %s grows from %,d to %,d".formatted(event, what, before, count));
                }
            });
        });
        assertThat(large.get("kill"))
                .hasEntrySatisfying(
                        "NodeMachine.handle", count -> assertThat(count).isPositive());
        assertThat(walks).as("from %d to %d", kind.size, size).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"WAITING_REMINDERS", "MAP_ENTRIES"})
    void metersAndChecksVisitNoEntry(Kind kind) throws Exception {
        assertThat(observation(kind, FACTOR * kind.size))
                .isPositive()
                .isLessThan(observation(kind, kind.size) + kind.size);
    }

    private static long observation(Kind kind, int size) throws Exception {
        return run(kind, size).getOrDefault(GrowthScenario.OBSERVE, Map.of()).values().stream()
                .mapToLong(count -> count)
                .sum();
    }

    /** A method counts with its costliest event, because a periodic sweep may fall into any of them. */
    private static long baseline(Map<String, Map<String, Long>> work, String event, String what) {
        return work.entrySet().stream()
                .filter(other ->
                        !what.equals(GrowthScenario.ALLOCATED) || other.getKey().equals(event))
                .mapToLong(other -> other.getValue().getOrDefault(what, 0L))
                .max()
                .orElseThrow();
    }

    @SuppressWarnings("unchecked") // the scenario is of another class loader
    private static Map<String, Map<String, Long>> run(Kind kind, int size) throws Exception {
        Object scenario = LOADER.loadClass(GrowthScenario.class.getName())
                .getConstructor(String.class, int.class)
                .newInstance(kind.name(), size);
        return ((Callable<Map<String, Map<String, Long>>>) scenario).call();
    }
}
