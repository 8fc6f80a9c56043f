package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** What a member takes while it has nothing to do, as Linux tells. */
final class Rest {

    private static final Duration TIME = Duration.ofSeconds(Integer.getInteger("bench.rest", 5));
    private static final Duration SETTLING = Duration.ofSeconds(2);
    private static final double PERCENT = 100;
    private static final double MEGABYTE = 1e6;

    private Rest() {}

    static void measure(RunningCluster cluster, Results.Column results) throws IOException {
        cluster.ask("collect");
        Await.pass(SETTLING);
        Map<Path, Long> before = processorTimes(cluster);
        long begun = System.nanoTime();
        Await.pass(TIME);
        long used = processorTimes(cluster).entrySet().stream()
                .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
                .sum();
        double share = PERCENT * used / (System.nanoTime() - begun) / cluster.size();
        results.add(new Figure("At rest, processor time of a member", "% of a core"), share);
        results.add(new Figure("At rest, memory of a member", "MB"), memory(cluster) / MEGABYTE / cluster.size());
    }

    /** Nanoseconds by thread. A process's sum has steps of 10 ms, which is all that it takes in a second or two. */
    private static Map<Path, Long> processorTimes(RunningCluster cluster) throws IOException {
        Map<Path, Long> times = new HashMap<>();
        for (Child member : cluster.members()) {
            try (DirectoryStream<Path> threads =
                    Files.newDirectoryStream(member.proc().resolve("task"))) {
                for (Path thread : threads) {
                    processorTime(thread).ifPresent(time -> times.put(thread, time));
                }
            }
        }
        return times;
    }

    /** Empty if the thread has just ended. */
    private static OptionalLong processorTime(Path thread) throws IOException {
        try {
            return OptionalLong.of(
                    Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", -1)[0]));
        } catch (IOException e) {
            if (Files.exists(thread)) {
                throw e;
            }
            return OptionalLong.empty();
        }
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
