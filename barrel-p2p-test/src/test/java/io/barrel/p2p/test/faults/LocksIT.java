package io.barrel.p2p.test.faults;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.testsupport.Namespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Five processes take locks by key through one fault after the other. A file that they all append to is the record. */
@Tag("pre-release")
class LocksIT {

    private static final int NODES = 5;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private ProcessCluster cluster;

    private int judged;

    /**
     * What has happened during one fault.
     *
     * @param overlaps the nodes that were still in a lock when another one entered it
     * @param smallerTokens how many grants a fence would have refused
     */
    private record Outcome(int grants, List<String> overlaps, int smallerTokens, int failures) {}

    @Test
    void holdersOverlapOnlyAfterAPauseOrInAPartition() throws IOException {
        Namespaces.assumePermitted();
        Files.createFile(record());
        cluster = new ProcessCluster(NODES, directory, Convergence.DIRECTORY.resolve("locks"), TimingProfile.DEFAULT);
        cluster.startAll();
        cluster.awaitRosters();
        cluster.running().forEach(this::lock);
        judge("start");

        for (int number = 1; number <= NODES; number++) {
            NodeProcess node = cluster.node(number);
            node.request("drain", "drained");
            node.input().close();
            node.awaitExit();
            restart(number);
        }
        Outcome updated = judge("rolling update");
        assertThat(updated).isEqualTo(new Outcome(updated.grants(), List.of(), 0, 0));

        restart(3);
        restart(4);
        Outcome killed = judge("kills");
        assertThat(killed.overlaps()).isSubsetOf("n3@faults", "n4@faults").hasSizeLessThanOrEqualTo(6);
        assertThat(killed.smallerTokens()).isZero();

        cluster.node(5).freeze();
        ProcessCluster.pass(Duration.ofSeconds(12));
        cluster.thawAll();
        assertThat(judge("pause").overlaps()).hasSizeLessThanOrEqualTo(6);

        cluster.network().split(List.of(1, 2), List.of(3, 4, 5));
        ProcessCluster.pass(Duration.ofSeconds(15));
        cluster.network().restore();
        assertThat(judge("partition").overlaps()).as("both sides grant locks").isNotEmpty();

        Outcome healed = judge("healed");
        assertThat(healed).isEqualTo(new Outcome(healed.grants(), List.of(), 0, 0));
    }

    private Path record() {
        return directory.resolve("record");
    }

    private void lock(NodeProcess node) {
        node.request("lock " + record(), "locking");
    }

    private void restart(int number) {
        cluster.kill(List.of(number));
        cluster.startAll();
        lock(cluster.node(number));
        ProcessCluster.pass(Duration.ofSeconds(5));
    }

    /** Waits until the cluster is whole and each node gets each key again, and reads what is new in the record. */
    private Outcome judge(String fault) throws IOException {
        cluster.awaitRosters();
        ProcessCluster.pass(Duration.ofSeconds(8));
        int settled = Files.readAllLines(record()).size();
        await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> entries(settled)
                                .filter(words -> words[0].equals("exit") && words.length == 4)
                                .map(words -> words[1] + words[3])
                                .distinct()
                                .count()
                        == 8 * NODES);

        Map<String, String> holders = new HashMap<>();
        Map<String, Long> tokens = new HashMap<>();
        List<String> overlaps = new ArrayList<>();
        List<String[]> lines = entries(judged).toList();
        int smaller = 0;
        for (String[] words : lines.subList(0, lines.size() - 1)) {
            if (words[0].equals("enter")) {
                Optional.ofNullable(holders.put(words[1], words[3])).ifPresent(overlaps::add);
                long token = Long.parseLong(words[2]);
                smaller += token > tokens.getOrDefault(words[1], 0L) ? 0 : 1;
                tokens.merge(words[1], token, Math::max);
            } else if (words[0].equals("exit")) {
                holders.remove(words[1], words[3]);
            }
        }
        judged += lines.size() - 1;
        Outcome outcome = new Outcome(count(lines, "enter"), overlaps, smaller, count(lines, "failed"));
        System.out.printf(
                "%s: %d grants, %d overlaps, %d smaller tokens, %d failures%n",
                fault, outcome.grants(), overlaps.size(), smaller, outcome.failures());
        return outcome;
    }

    /** The last one may be incomplete. */
    private Stream<String[]> entries(int from) throws IOException {
        return Files.readAllLines(record()).stream().skip(from).map(line -> line.split(" ", -1));
    }

    private static int count(List<String[]> lines, String kind) {
        return (int) lines.stream().filter(words -> words[0].equals(kind)).count();
    }
}
