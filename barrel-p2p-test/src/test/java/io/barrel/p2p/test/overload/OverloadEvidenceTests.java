package io.barrel.p2p.test.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.test.evidence.EvidenceDirectory;
import io.barrel.p2p.test.evidence.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Where a cluster collapses. {@code evidence.overload.nodes}, {@code evidence.overload.percents} and
 * {@code evidence.overload.events} choose the cells, and {@code evidence.overload.seconds} is how long a cluster may
 * take to settle.
 */
@Tag("evidence")
class OverloadEvidenceTests {

    private static final long SEED = Long.getLong("sim.seed", 1);
    private static final Duration LIMIT = Duration.ofSeconds(Long.getLong("evidence.overload.seconds", 300));
    private static final Duration REST = Duration.ofSeconds(10);

    private final Table table = new Table(Stream.concat(
                    Stream.of(
                            "nodes",
                            "share",
                            "event",
                            "settled_s",
                            "suspected",
                            "marked_dead",
                            "missing_entries",
                            "cpu_s",
                            "datagrams"),
                    Stream.of(DialCause.values())
                            .map(cause -> "dials_" + cause.name().toLowerCase(Locale.ROOT)))
            .toArray(String[]::new));

    /** The share of a core that a node needs at rest, for each size that was measured. */
    private final Map<Integer, Double> restShares = new HashMap<>();

    /**
     * The events follow each other in one cluster, which is replaced only if it does not settle. A share is left out
     * once it is known that rest needs more than half of it.
     */
    @Test
    void clusterSettlesAfterEachEvent() throws IOException {
        List<Outcome> outcomes = new ArrayList<>();
        for (String nodes : words("evidence.overload.nodes", "10,50,200,1000")) {
            for (String percent : words("evidence.overload.percents", "25,10,2")) {
                List<String> events =
                        new ArrayList<>(words("evidence.overload.events", "START,THROTTLING,ROLLING_UPDATE,STOP,KILL"));
                while (!events.isEmpty() && hasReserve(Integer.parseInt(nodes), Integer.parseInt(percent))) {
                    measureWhileSettled(Integer.parseInt(nodes), Integer.parseInt(percent), events, outcomes);
                }
            }
        }

        assertThat(outcomes).allMatch(Outcome::isSettled);
    }

    private boolean hasReserve(int nodes, int percent) {
        return 2 * restShares.getOrDefault(nodes, 0.0) <= percent / 100.0;
    }

    private void measureWhileSettled(int nodes, int percent, List<String> events, List<Outcome> outcomes)
            throws IOException {
        try (ThrottledCluster cluster = ThrottledCluster.ofPods(nodes, SEED)) {
            for (boolean settled = true; settled && !events.isEmpty(); ) {
                Event event = Event.valueOf(events.remove(0));
                if (event != Event.START) {
                    cluster.fill();
                    restShares.computeIfAbsent(nodes, any -> measureRest(cluster, "100 %"));
                }
                Outcome outcome = event.measure(cluster, percent / 100.0, LIMIT);
                add(nodes, percent + " %", event.name().toLowerCase(Locale.ROOT), outcome);
                table.write(EvidenceDirectory.named("overload").resolve("cells.csv"));
                outcomes.add(outcome);
                settled = outcome.isSettled();
            }
        }
    }

    /** The nodes share two cores, as those of the benchmark do on which the costs are calibrated. */
    @Test
    void nodesOnTwoCoresSettle() throws IOException {
        List<Outcome> outcomes = new ArrayList<>();
        for (String word : words("evidence.overload.nodes", "48,72,100")) {
            int nodes = Integer.parseInt(word);
            try (ThrottledCluster cluster = ThrottledCluster.onTwoCores(nodes, SEED)) {
                cluster.fill();
                measureRest(cluster, "2 cores");
                Outcome outcome = Event.STOP.measure(cluster, 1, LIMIT);
                add(nodes, "2 cores", "stop", outcome);
                outcomes.add(outcome);
            }
        }
        table.write(EvidenceDirectory.named("overload").resolve("two-cores.csv"));

        assertThat(outcomes).allMatch(Outcome::isSettled);
    }

    /** Adds a row for the rest that follows the aftermath of a start, and returns the share of a core of each node. */
    private double measureRest(ThrottledCluster cluster, String share) {
        cluster.advance(REST);
        long begin = cluster.now();
        Outcome outcome = Outcome.of(cluster, () -> cluster.advance(REST.minusMillis(Outcome.CALM_MILLIS)), LIMIT);
        add(cluster.size(), share, "rest", outcome);
        return outcome.cpuSeconds() / cluster.size() / ((cluster.now() - begin) / 1e3);
    }

    private void add(int nodes, String share, String event, Outcome outcome) {
        List<Object> row = new ArrayList<>(List.of(
                nodes,
                share,
                event,
                outcome.settledSeconds(),
                outcome.suspected(),
                outcome.markedDead(),
                outcome.missingEntries(),
                outcome.cpuSeconds(),
                outcome.datagrams()));
        Stream.of(DialCause.values()).map(outcome::dials).forEach(row::add);
        table.add(row.toArray());
    }

    private static List<String> words(String property, String fallback) {
        return List.of(System.getProperty(property, fallback).split(",", -1));
    }
}
