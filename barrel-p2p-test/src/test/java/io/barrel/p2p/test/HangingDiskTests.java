package io.barrel.p2p.test;

import static io.barrel.p2p.test.DatabaseCluster.content;
import static io.barrel.p2p.test.DatabaseCluster.map;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.test.internal.memory.MemoryHost;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.LogCapture;
import io.barrel.testsupport.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Disks that hang and recover, judged by a record of acknowledged writes. {@code -Dsim.seeds} plays more. */
@Tag("long")
@Tag("seeds")
class HangingDiskTests {

    private static final int NODES = 3;
    private static final int ROUNDS = 4;
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Set<String> waiting = new TreeSet<>();
    private final Set<String> acknowledged = new TreeSet<>();

    static IntStream seeds() {
        return IntStream.range(0, Seeds.count(5));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void hangingDisksAreNamedAndLoseNoAcknowledgedWrite(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        try (InMemoryCluster cluster = TestCluster.builder(NODES).seed(seed).inMemory()) {
            for (int round = 0; round < ROUNDS; round++) {
                cluster.advance(Duration.ofMillis(random.nextInt(5_000, 15_000)));
                List<TestNode> hanging = cluster.nodes().stream()
                        .filter(node -> random.nextInt(3) > 0)
                        .toList();
                hanging.forEach(node -> setDiskHanging(node, true));
                writeWhileHanging(cluster, hanging, random.nextInt(1, 40));
                if (random.nextInt(3) == 0) {
                    cutPower(cluster);
                } else {
                    hanging.forEach(node -> setDiskHanging(node, false));
                    cluster.advance(SECOND.multipliedBy(2));
                    assertThat(waiting).isEmpty();
                }
                for (TestNode node : cluster.nodes()) {
                    assertThat(blamesItsDisk(node)).isFalse();
                    assertThat(content(node).keySet()).containsAll(acknowledged);
                }
            }
        }
    }

    @Test
    void nodeThatOnlyWritesFilesNamesItsDiskAndStaysHealthy() {
        try (InMemoryCluster cluster = TestCluster.builder(1).seed(0).inMemory()) {
            TestNode node = cluster.node(0);
            cluster.advance(Duration.ofMinutes(1));
            setDiskHanging(node, true);

            cluster.advance(Duration.ofSeconds(17));

            assertThat(blamesItsDisk(node)).isTrue();
            assertThat(node.p2p().store().problem()).isEmpty();
        }
    }

    @Test
    void diskThatHangsForHoursLosesNoLaterWrite() {
        try (InMemoryCluster cluster = TestCluster.builder(1).seed(0).inMemory();
                LogCapture log = new LogCapture("io.barrel.p2p.engine")) {
            TestNode node = cluster.node(0);
            setDiskHanging(node, true);
            for (int i = 0; i < 1_100; i++) {
                // Each registration has a timestamp beyond those that are reserved on disk.
                node.p2p()
                        .services()
                        .register("prices", Map.of(), MessageHandler.replying(Message::payload))
                        .close();
                cluster.advance(SECOND.multipliedBy(11));
            }

            CompletionStage<?> revocation = node.p2p().revocations().revoke(NodeId.of("gone@test"), "retired");
            setClockBack(cluster, 1);
            setDiskHanging(node, false);
            cluster.advance(SECOND.multipliedBy(2));

            assertThat(log.messages(Level.ERROR)).isEmpty();
            assertThat(revocation).isCompleted();
            assertThat(blamesItsDisk(node)).isFalse();
        }
    }

    @Test
    void fullQueueOfTheDiskThrowsNothingOnTheLoop() {
        try (InMemoryCluster cluster = TestCluster.builder(1).seed(0).inMemory();
                LogCapture log = new LogCapture("io.barrel.p2p.engine")) {
            setDiskHanging(cluster.node(0), true);

            for (int days = 1; days <= 1_030; days++) {
                setClockBack(cluster, days);
            }

            assertThat(log.messages(Level.ERROR))
                    .isNotEmpty()
                    .allMatch(line -> line.contains("could not be written to disk"));
        }
    }

    /** The node then writes a new incarnation to its disk. */
    private static void setClockBack(InMemoryCluster cluster, int days) {
        cluster.clock(cluster.node(0), Duration.ofDays(-days));
        cluster.advance(SECOND);
    }

    private void writeWhileHanging(InMemoryCluster cluster, List<TestNode> hanging, int seconds) {
        for (int second = 1; second <= seconds; second++) {
            String time = " at " + cluster.now();
            cluster.nodes().forEach(node -> write(node, node.name() + time));
            cluster.advance(SECOND);
            for (TestNode node : cluster.nodes()) {
                String key = node.name() + time;
                boolean hangs = hanging.contains(node);
                assertThat(hangs ? waiting : acknowledged).contains(key);
                assertThat(blamesItsDisk(node)).as(key).isEqualTo(hangs && second > 10);
                assertThat(node.p2p().store().problem().isPresent()).as(key).isEqualTo(hangs && second > 10);
            }
        }
    }

    private void write(TestNode node, String key) {
        waiting.add(key);
        map(node).put(key, "value").thenRun(() -> {
            waiting.remove(key);
            acknowledged.add(key);
        });
    }

    private void cutPower(InMemoryCluster cluster) {
        cluster.nodes().forEach(cluster::crash);
        waiting.clear();
        cluster.nodes().forEach(cluster::restart);
        cluster.advance(Duration.ofMinutes(1));
    }

    private static void setDiskHanging(TestNode node, boolean hanging) {
        ((MemoryHost) node.host()).setDiskHanging(hanging);
    }

    private static boolean blamesItsDisk(TestNode node) {
        return node.p2p().problems().current().stream()
                .anyMatch(problem -> problem.code() == ProblemCode.STORE_FAILING);
    }
}
