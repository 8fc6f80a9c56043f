package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Samples;
import io.barrel.p2p.benchmarks.Settings;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** How long broadcasts and writes take to other members. */
final class Latencies {

    private static final Duration BETWEEN_BROADCASTS = Duration.ofMillis(20);
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(10);
    private static final Duration BETWEEN_IN_WARMUP = Duration.ofMillis(2);

    /** So that what the warm-up has left to compile and to send is done. */
    private static final Duration SETTLING = Duration.ofSeconds(1);

    private static final double MILLI = 1e6;

    private final RunningCluster cluster;
    private final Settings settings;
    private final Results.Column results;
    private int next;

    Latencies(RunningCluster cluster, Settings settings, Results.Column results) {
        this.cluster = cluster;
        this.settings = settings;
        this.results = results;
    }

    /** Members take turns. */
    void broadcasts() {
        List<long[]> times =
                measure(number -> cluster.member(number % cluster.size()).ask("publish " + number), BETWEEN_BROADCASTS);
        report(
                "Broadcast to the last",
                times.stream().mapToLong(each -> Arrays.stream(each).max().orElseThrow()));
    }

    /** The first member writes, and each of the others counts. */
    void writes() {
        cluster.ask("listen");
        List<long[]> times = measure(number -> cluster.member(0).ask("write " + number), BETWEEN_WRITES);
        report(
                "Map write seen on another",
                times.stream().flatMapToLong(each -> Arrays.stream(each).skip(1)));
    }

    private List<long[]> measure(IntFunction<String> send, Duration between) {
        send(send, settings.warmup(), BETWEEN_IN_WARMUP);
        Await.pass(SETTLING);
        return send(send, settings.time(), between);
    }

    /** Returns for each number how long it took to each member. */
    private List<long[]> send(IntFunction<String> send, Duration time, Duration between) {
        int first = next;
        long[] begun = new long[Math.toIntExact(time.dividedBy(between))];
        for (int i = 0; i < begun.length; i++) {
            begun[i] = Long.parseLong(send.apply(next++));
            Await.passUntil(begun[i] + between.toNanos());
        }
        List<long[]> heard = cluster.ask("heard " + first + " " + next);
        return IntStream.range(0, begun.length)
                .mapToObj(i ->
                        heard.stream().mapToLong(member -> member[i] - begun[i]).toArray())
                .toList();
    }

    private void report(String what, LongStream times) {
        Samples samples = new Samples();
        times.forEach(samples::add);
        results.add(new Figure(what + ", p50", "ms"), samples.percentile(0.5) / MILLI);
        results.add(new Figure(what + ", p99", "ms"), samples.percentile(0.99) / MILLI);
    }
}
