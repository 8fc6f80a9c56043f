package io.barrel.p2p.test.faults;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.testsupport.Namespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three processes write to a map while the disk of the first one fails, for a while or permanently. Prints the results
 * that the writers get (benchmarks/evidence/store.md), and checks that nothing is missing that was stored.
 */
@Tag("extended")
class DiskFaultsIT {

    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final int WRITERS = 4;

    /** The time before, during and after the fault. The profile pre-release sets ten seconds. */
    private static final Duration LASTING = Duration.ofSeconds(Long.getLong("faults.seconds", 1));

    enum Fault {
        FULL,
        STANDS_STILL,
        READ_ONLY,
        PULLED;

        void begin(LoopDisk disk) {
            switch (this) {
                case FULL -> disk.fill();
                case STANDS_STILL -> disk.freeze();
                case READ_ONLY -> disk.refuseWrites();
                case PULLED -> disk.pull();
            }
        }

        void end(LoopDisk disk) {
            if (this == FULL) {
                disk.free();
            } else if (this == STANDS_STILL) {
                disk.thaw();
            }
        }

        boolean passes() {
            return this == FULL || this == STANDS_STILL;
        }
    }

    @ParameterizedTest
    @EnumSource
    void nothingStoredIsLost(Fault fault, @TempDir Path directory) throws IOException {
        Namespaces.assumePermitted();
        Path logs = Convergence.DIRECTORY.resolve("disk-" + fault.name().toLowerCase(Locale.ROOT));
        try (LoopDisk disk = new LoopDisk(directory.resolve("disk"), directory.resolve("n1"));
                ProcessCluster cluster = new ProcessCluster(ALL.size(), directory, logs, TimingProfile.TEST)) {
            cluster.startAll();
            cluster.awaitSound();
            List<NodeProcess> nodes = cluster.running();
            nodes.forEach(node -> node.request("write " + node.name().name() + " " + WRITERS, "writing"));
            awaitEvent(nodes.get(0), "stored", 0);
            ProcessCluster.pass(LASTING);
            long begin = System.currentTimeMillis();
            fault.begin(disk);
            ProcessCluster.pass(LASTING);
            if (fault != Fault.STANDS_STILL) {
                awaitEvent(nodes.get(0), "failed", begin);
            }
            long end = System.currentTimeMillis();
            fault.end(disk);
            ProcessCluster.pass(LASTING);
            awaitEvent(nodes.get(fault.passes() ? 0 : 1), "stored", end);
            String row = "| " + fault + " | " + summarize(nodes.get(0), begin, end) + " | "
                    + summarize(nodes.get(1), begin, end) + " | "
                    + (fault.passes() ? summarize(nodes.get(0), end, Long.MAX_VALUE) : "") + " |";

            killAndStart(cluster, directory, fault.passes());
            StoredKeys stored = new StoredKeys();
            stored.add(nodes);
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.awake())
                            .allSatisfy(
                                    node -> assertThat(stored.missingAt(node)).isZero()));
            System.out.println(row + " " + stored.count() + " stored, none missing |");
            Files.writeString(logs.resolve("row.md"), row);
        }
    }

    private static void awaitEvent(NodeProcess node, String type, long sinceMillis) {
        await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> node.events().stream()
                        .anyMatch(event -> event.type().equals(type) && event.epochMillis() >= sinceMillis));
    }

    /** The first node cannot start without its disk. It is paused, so that the others have only what is on theirs. */
    private static void killAndStart(ProcessCluster cluster, Path directory, boolean all) throws IOException {
        if (!all) {
            awaitReplicatedToDisk(cluster.node(1), cluster.node(2));
            cluster.node(1).freeze();
            Files.createFile(directory.resolve("n2").resolve(NodeMain.FORCE_START));
        }
        cluster.kill(all ? ALL : ALL.subList(1, ALL.size()));
        cluster.startAll();
    }

    /** A write is acknowledged when it is on the writer's own disk, and reaches the other disks later. */
    private static void awaitReplicatedToDisk(NodeProcess writer, NodeProcess replica) {
        StoredKeys written = new StoredKeys();
        written.add(List.of(writer));
        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(written.missingAt(replica)).isZero());
        long received = System.currentTimeMillis();
        // Of that many writes, one began after now, and its commit includes what the replica has received.
        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(replica.events())
                        .filteredOn(event -> event.type().equals("stored") && event.epochMillis() > received)
                        .hasSizeGreaterThan(WRITERS));
    }

    /** How many writes were stored in that time, how many failed and why, and when the first of each was reported. */
    private static String summarize(NodeProcess node, long begin, long end) {
        Map<String, List<ProcessEvent>> eventsByKind = node.events().stream()
                .filter(event -> event.epochMillis() >= begin && event.epochMillis() < end)
                .filter(event -> event.type().equals("stored") || event.type().equals("failed"))
                .collect(Collectors.groupingBy(
                        event -> event.type().equals("stored") ? "stored" : event.detail(),
                        TreeMap::new,
                        Collectors.toList()));
        return eventsByKind.entrySet().stream()
                .map(each -> each.getValue().size() + " " + each.getKey() + " from "
                        + (each.getValue().get(0).epochMillis() - begin) + " ms on")
                .collect(Collectors.joining(", "));
    }
}
