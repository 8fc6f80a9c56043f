package io.barrel.p2p.test.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.test.SimSettings;
import io.barrel.p2p.test.evidence.BroadcastDelays.Totals;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * How many broadcasts of a healthy cluster wait for a graft, and what they cost. {@code evidence.delays.nodes} and
 * {@code evidence.delays.gaps}, in milliseconds, choose the rows. {@code evidence.delays.broadcasts} is the number of
 * broadcasts for each seed.
 */
@Tag("evidence")
class BroadcastDelayEvidenceTests {

    private static final int SEEDS = 10;
    private static final int BROADCASTS = Integer.getInteger("evidence.delays.broadcasts", 1_000);

    /** A shorter run would see hardly any rotation of an edge, or step of a rolling update. */
    private static final Duration SHORTEST_RUN = Duration.ofMinutes(2);

    @Test
    void fewBroadcastsWaitForAGraft() throws IOException {
        Table table = new Table(
                "nodes", "gap_ms", "rolling_update", "broadcasts", "late", "lost", "last_hop", "copies", "frames");
        long lost = 0;
        for (int nodes : numbers("evidence.delays.nodes", "7,10,16,50,200")) {
            for (int gap : numbers("evidence.delays.gaps", "60000,1000,25")) {
                for (boolean rollingUpdate : List.of(false, true)) {
                    Totals all = measure(nodes, Duration.ofMillis(gap), rollingUpdate);
                    table.add(
                            nodes,
                            gap,
                            rollingUpdate,
                            all.broadcasts(),
                            all.late(),
                            all.lost(),
                            all.each(all.lastHops()),
                            all.each(all.copies()) / (nodes - 1),
                            all.each(all.frames()));
                    lost += all.lost();
                }
            }
        }
        table.write(EvidenceDirectory.named("plumtree").resolve("delays.csv"));
        assertThat(lost).isZero();
    }

    /** At rest the member list publishes nothing, and its simulation would take most of the time. */
    private static Totals measure(int nodes, Duration gap, boolean rollingUpdate) {
        SimSettings settings = rollingUpdate ? SimSettings.DEFAULT : SimSettings.DEFAULT.withoutRoster();
        int count = (int) Math.max(BROADCASTS, SHORTEST_RUN.dividedBy(gap));
        return LongStream.rangeClosed(1, SEEDS)
                .parallel()
                .mapToObj(seed -> new BroadcastDelays(nodes, settings, seed).send(count, gap, rollingUpdate))
                .reduce(Totals::plus)
                .orElseThrow();
    }

    private static int[] numbers(String property, String fallback) {
        return Stream.of(System.getProperty(property, fallback).split(","))
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
