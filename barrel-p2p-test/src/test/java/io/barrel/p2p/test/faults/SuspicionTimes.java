package io.barrel.p2p.test.faults;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.Namespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures, with default settings, when each of ten processes marks one of them suspect and dead, and that a short
 * pause costs no service. Not part of the build, because other work on the machine is part of the figures:
 * benchmarks/evidence/real-faults.md explains how to run it.
 */
class SuspicionTimes {

    private static final int NODES = 10;
    private static final int ROUNDS = 4;
    private static final Duration SHORT_STOP = Duration.ofSeconds(3);
    private static final int SERVICES = 10;

    private final StringBuilder table = new StringBuilder(
            "| Fault | SUSPECT on the first / on the last node, ms | DEAD on the first / on the last node, ms |\n|---|---|---|\n");

    @Test
    void everyNodeLearnsOfEachFault(@TempDir Path directory) throws IOException {
        Namespaces.assumePermitted();
        try (ProcessCluster cluster =
                new ProcessCluster(NODES, directory, Convergence.DIRECTORY.resolve("ten"), TimingProfile.DEFAULT)) {
            cluster.startAll();
            cluster.awaitSound();
            for (int round = 0; round < ROUNDS; round++) {
                int victim = 3 + round;
                measure(cluster, "`kill -9`", victim, () -> cluster.kill(List.of(victim)));
                cluster.startAll();
                cluster.awaitSound();
            }
            for (int round = 0; round < ROUNDS; round++) {
                int victim = 3 + round;
                measure(cluster, "`SIGSTOP`", victim, () -> cluster.node(victim).freeze());
                cluster.thawAll();
                cluster.awaitSound();
            }
            OfferedServices offers = new OfferedServices(cluster);
            IntStream.rangeClosed(1, NODES).forEach(node -> offers.register(node, "of" + node, SERVICES));
            offers.awaitRight();
            for (int round = 0; round < ROUNDS; round++) {
                shortStop(cluster, offers, 3 + round);
            }
        }
        Files.writeString(Convergence.DIRECTORY.resolve("suspicion.md"), table);
    }

    private void measure(ProcessCluster cluster, String fault, int victim, Runnable happen) {
        long begin = System.currentTimeMillis();
        happen.run();
        List<Long> suspected = new ArrayList<>();
        List<Long> dead = new ArrayList<>();
        for (NodeProcess witness : others(cluster, victim)) {
            dead.add(awaitEvent(witness, "dead", victim, begin) - begin);
            long first = firstEvent(witness, "suspected", victim, begin);
            if (first > 0) {
                suspected.add(first - begin);
            }
        }
        row(fault + " of n" + victim, range(suspected), range(dead));
    }

    /**
     * SIGSTOP of three seconds: no death, or one and one revival; and its services end only where it counts as dead,
     * and as long as it does.
     */
    private void shortStop(ProcessCluster cluster, OfferedServices offers, int victim) {
        long begin = System.currentTimeMillis();
        cluster.node(victim).freeze();
        ProcessCluster.pass(SHORT_STOP);
        cluster.thawAll();
        cluster.awaitSound();
        List<Long> deaths = others(cluster, victim).stream()
                .map(witness -> count(witness, "dead", victim, begin))
                .toList();
        List<Long> revivals = others(cluster, victim).stream()
                .map(witness -> count(witness, "alive", victim, begin))
                .toList();
        assertThat(deaths).allMatch(count -> count <= 1);
        offers.awaitRight();
        for (NodeProcess witness : others(cluster, victim)) {
            assertThat(count(witness, "unregistered", victim, begin)).isZero();
            long ends = count(witness, "servicedown", victim, begin);
            assertThat(ends).isEqualTo(SERVICES * count(witness, "dead", victim, begin));
            assertThat(count(witness, "registered", victim, begin)).isEqualTo(ends);
        }
        row("`SIGSTOP` of n" + victim + " for 3 s", "deaths per node " + deaths, "revivals per node " + revivals);
    }

    private static List<NodeProcess> others(ProcessCluster cluster, int victim) {
        return IntStream.rangeClosed(1, NODES)
                .filter(number -> number != victim)
                .mapToObj(cluster::node)
                .toList();
    }

    private static long awaitEvent(NodeProcess witness, String type, int victim, long begin) {
        return await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> firstEvent(witness, type, victim, begin), time -> time > 0);
    }

    private static long firstEvent(NodeProcess witness, String type, int victim, long begin) {
        return matching(witness, type, victim, begin).stream()
                .mapToLong(ProcessEvent::epochMillis)
                .min()
                .orElse(0);
    }

    private static long count(NodeProcess witness, String type, int victim, long begin) {
        return matching(witness, type, victim, begin).size();
    }

    private static List<ProcessEvent> matching(NodeProcess witness, String type, int victim, long begin) {
        NodeId node = ProcessCluster.name(victim);
        return witness.events().stream()
                .filter(event -> event.epochMillis() >= begin
                        && event.type().equals(type)
                        && event.peer().equals(node))
                .toList();
    }

    private static String range(List<Long> times) {
        List<Long> sorted = times.stream().sorted().toList();
        return sorted.isEmpty()
                ? "never"
                : String.format(
                        Locale.ROOT,
                        "%,d / %,d (%d nodes)",
                        sorted.get(0),
                        sorted.get(sorted.size() - 1),
                        sorted.size());
    }

    private void row(String fault, String suspected, String dead) {
        String row = "| " + fault + " | " + suspected + " | " + dead + " |\n";
        table.append(row);
        System.out.print(row);
    }
}
