package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.function.Supplier;

/** What a member takes while it has nothing to do, as Linux tells. */
final class Rest {

    private static final Duration TIME = Duration.ofSeconds(Integer.getInteger("bench.rest", 5));
    private static final Duration SETTLING = Duration.ofSeconds(2);
    private static final double MEGABYTE = 1e6;

    private Rest() {}

    static void measure(RunningCluster cluster, Results.Column results) throws IOException {
        cluster.ask("collect");
        Await.pass(SETTLING);
        long begun = System.nanoTime();
        Supplier<Usage> meter = Usage.fromNow(cluster.members());
        Await.passUntil(begun + TIME.toNanos());
        Usage usage = meter.get();
        double seconds = (double) TIME.toSeconds() * cluster.size();
        results.add(
                new Figure("At rest, processor time of a member", "% of a core"),
                100 * Results.seconds(0, usage.threadNanos()) / seconds);
        results.add(new Figure("At rest, packets of a member", "a second"), usage.packets() / seconds);
        results.add(new Figure("At rest, memory of a member", "MB"), memory(cluster) / MEGABYTE / cluster.size());
    }

    private static long memory(RunningCluster cluster) throws IOException {
        long bytes = 0;
        for (Child member : cluster.members()) {
            bytes += Files.readAllLines(member.proc().resolve("status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                    .findFirst()
                    .orElseThrow();
        }
        return bytes;
    }
}
