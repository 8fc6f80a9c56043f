package io.barrel.p2p.test.faults;

import io.barrel.p2p.test.faults.Leaders.Grant;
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
 * Measures, with default settings, when one of seven processes leads after the leader was killed, or stopped for 10 s.
 * Not part of the build, because other work on the machine is part of the figures (benchmarks/evidence/real-faults.md).
 */
class LeaderTimes {

    private static final int NODES = 7;
    private static final int KILLS = Integer.getInteger("faults.leader.kills", 30);
    private static final int STOPS = Integer.getInteger("faults.leader.stops", 10);
    private static final Duration STOPPED = Duration.ofSeconds(Integer.getInteger("faults.leader.stopped", 10));

    @Test
    void anotherLeads(@TempDir Path directory) throws IOException {
        Namespaces.assumePermitted();
        List<Long> afterKill = new ArrayList<>();
        List<Long> afterStop = new ArrayList<>();
        try (ProcessCluster cluster =
                new ProcessCluster(NODES, directory, Convergence.DIRECTORY.resolve("seven"), TimingProfile.DEFAULT)) {
            cluster.startAll();
            cluster.awaitSound();
            Leaders leaders = new Leaders(cluster);
            IntStream.rangeClosed(1, NODES).forEach(leaders::campaign);
            Grant leader = leaders.awaitGrant(0, term -> true);
            for (int i = 0; i < KILLS + STOPS; i++) {
                boolean kill = i < KILLS;
                long begin = System.currentTimeMillis();
                int former = leader.number();
                long term = leader.term();
                if (kill) {
                    cluster.kill(List.of(former));
                } else {
                    cluster.node(former).freeze();
                }
                leader = leaders.awaitGrant(begin, next -> next > term);
                (kill ? afterKill : afterStop).add(leader.epochMillis() - begin);
                if (kill) {
                    cluster.startAll();
                    leaders.campaign(former);
                } else {
                    ProcessCluster.pass(STOPPED);
                    cluster.thawAll();
                    leaders.assertKnewItsPause(former);
                }
                cluster.awaitSound();
            }
        }
        String table = "| Leader | Times | Another leads after, p50 / p99 / most, ms |\n|---|---|---|\n"
                + row("killed", afterKill) + row("stopped", afterStop);
        Files.writeString(Convergence.DIRECTORY.resolve("leader.md"), table);
        System.out.print(table);
    }

    private static String row(String what, List<Long> times) {
        if (times.isEmpty()) {
            return "";
        }
        List<Long> sorted = times.stream().sorted().toList();
        return String.format(
                Locale.ROOT,
                "| %s | %d | %,d / %,d / %,d |%n",
                what,
                sorted.size(),
                sorted.get(sorted.size() / 2),
                sorted.get((sorted.size() * 99 + 99) / 100 - 1),
                sorted.get(sorted.size() - 1));
    }
}
