package io.barrel.p2p.test.faults;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.testsupport.Namespaces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is left of a cluster of which each process is killed at the same moment, repeatedly: what it had on disk. */
@Tag("extended")
class RestartOfAllIT {

    /** The profile pre-release sets five. */
    private static final int KILLS = Integer.getInteger("faults.restarts", 1);

    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final int WRITERS = 8;

    /** How many values are stored between two kills at least. */
    private static final int MORE = 500;

    private static final long SECOND = 1_000;

    /**
     * How many runs a kill may repeat: those whose end was not on disk yet. That is one on a fast disk; a job that is
     * {@link #awaitRuns up to two seconds late} has run more often since the last write.
     */
    private static final int REPEATED = 4;

    private final List<NodeProcess> processes = new ArrayList<>();

    @Test
    void jobResumesFromTheSecondItHadReached(@TempDir Path directory) throws IOException {
        Namespaces.assumePermitted();
        try (ProcessCluster cluster = new ProcessCluster(
                ALL.size(), directory, Convergence.DIRECTORY.resolve("restarts"), TimingProfile.TEST)) {
            // Otherwise one node could run the job alone, and the others would have no state to resume from.
            cluster.startAll();
            cluster.awaitSound();
            startAll(cluster);
            for (int kill = 0; kill < KILLS; kill++) {
                awaitRuns(3);
                cluster.kill(ALL);
                startAll(cluster);
            }
            awaitRuns(3);
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(new TreeSet<>(ran())).containsExactlyElementsOf(eachSecond()));
            assertThat(ran().size() - new TreeSet<>(ran()).size())
                    .as("runs that were repeated")
                    .isLessThanOrEqualTo(REPEATED * KILLS);
        }
    }

    @Test
    void valuesThatWereStoredAreThereAgain(@TempDir Path directory) throws IOException {
        Namespaces.assumePermitted();
        StoredKeys stored = new StoredKeys();
        try (ProcessCluster cluster = new ProcessCluster(
                ALL.size(), directory, Convergence.DIRECTORY.resolve("stored"), TimingProfile.TEST)) {
            cluster.startAll();
            for (int kill = 0; kill < KILLS; kill++) {
                String incarnation = "life" + kill;
                cluster.running()
                        .forEach(node ->
                                node.request("write " + node.name().name() + incarnation + " " + WRITERS, "writing"));
                int before = stored.count();
                await().atMost(LONG_AWAIT_TIMEOUT).until(() -> {
                    stored.add(cluster.running());
                    return stored.count() >= before + MORE;
                });
                List<NodeProcess> killed = cluster.running();
                cluster.kill(ALL);
                stored.add(killed);
                cluster.startAll();
                await().atMost(LONG_AWAIT_TIMEOUT)
                        .untilAsserted(() -> assertThat(cluster.running())
                                .allSatisfy(node ->
                                        assertThat(stored.missingAt(node)).isZero()));
            }
        }
        System.out.println(KILLS + " kills, " + stored.count() + " stored, none missing");
    }

    private void startAll(ProcessCluster cluster) {
        cluster.startAll();
        for (NodeProcess node : cluster.running()) {
            processes.add(node);
            node.request("work", "working");
        }
    }

    /**
     * Until the newest have run that often, and are hardly late: while they catch up, many runs end between two writes.
     */
    private void awaitRuns(int more) {
        List<NodeProcess> last = processes.subList(processes.size() - ALL.size(), processes.size());
        await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> last.stream().mapToLong(node -> ran(node).size()).sum() >= more
                        && Collections.max(ran()) > System.currentTimeMillis() - 2 * SECOND);
    }

    private List<Long> ran() {
        return processes.stream().flatMap(node -> ran(node).stream()).toList();
    }

    private static List<Long> ran(NodeProcess node) {
        return node.events().stream()
                .filter(event -> event.type().equals("ran"))
                .map(event -> Long.valueOf(event.detail()))
                .toList();
    }

    /** From the first that ran to the last. */
    private List<Long> eachSecond() {
        TreeSet<Long> ran = new TreeSet<>(ran());
        return LongStream.rangeClosed(ran.first() / SECOND, ran.last() / SECOND)
                .mapToObj(second -> second * SECOND)
                .toList();
    }
}
