package io.barrel.p2p.benchmarks.sizes;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Takes one cluster through the events, and ends early if it does not settle after one. */
final class Trial {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    /** An event, which returns when its cause has ended. */
    private interface Event {
        void happen() throws InterruptedException;
    }

    private final Cluster cluster;
    private final int size;
    private final SizeSettings settings;
    private final Consumer<Row> rows;

    /** What one node uses in a second of rest. */
    private Usage rest = Usage.NONE;

    Trial(Cluster cluster, int size, SizeSettings settings, Consumer<Row> rows) {
        this.cluster = cluster;
        this.size = size;
        this.settings = settings;
        this.rows = rows;
    }

    /** Returns whether the cluster has settled after each event. */
    boolean run() throws InterruptedException {
        Deque<String> joined = new ArrayDeque<>();
        return measure("start", 1, this::startAll)
                && measureRest()
                && measure("one joins", settings.repetitions(), () -> joined.add(cluster.start()))
                && measure("one leaves", settings.repetitions(), () -> cluster.stop(List.of(joined.remove())))
                && measure("a quarter stops", 1, () -> cluster.stop(cluster.nodesOf(Cluster.HOSTS - 1)))
                && measure("a quarter is killed", 1, () -> cluster.kill(0));
    }

    private void startAll() throws InterruptedException {
        for (int i = 0; i < size; i++) {
            cluster.start();
            Thread.sleep(settings.startGap().toMillis());
        }
    }

    /** Reports a minute of rest, and remembers its cost. Rest begins when the unused links of the start have closed. */
    private boolean measureRest() throws InterruptedException {
        Thread.sleep(settings.aftermath().multipliedBy(6).toMillis());
        long begin = System.nanoTime();
        Usage before = cluster.usage();
        Thread.sleep(settings.aftermath().multipliedBy(4).toMillis());
        rest = cluster.usage().minus(before).times(1 / (size * secondsSince(begin)));
        return report("a minute of rest", awaitSettled(), rest.times(size * 60));
    }

    /** Reports the longest time to settle after an event, and its mean cost beyond the rest of the live nodes. */
    private boolean measure(String name, int repetitions, Event event) throws InterruptedException {
        Usage before = cluster.usage();
        double longest = 0;
        double nodeSeconds = 0;
        for (int i = 0; i < repetitions && Double.isFinite(longest); i++) {
            long begin = System.nanoTime();
            event.happen();
            longest = Math.max(longest, awaitSettled());
            Thread.sleep(settings.aftermath().toMillis());
            nodeSeconds += cluster.size() * secondsSince(begin);
        }
        Usage used = cluster.usage().minus(before).minus(rest.times(nodeSeconds));
        return report(name, longest, used.times(1.0 / repetitions));
    }

    private double awaitSettled() throws InterruptedException {
        long begin = System.nanoTime();
        while (!cluster.isSettled()) {
            if (secondsSince(begin) > settings.timeout().toSeconds()) {
                return Double.POSITIVE_INFINITY;
            }
            Thread.sleep(CHECK_INTERVAL.toMillis());
        }
        return secondsSince(begin);
    }

    private boolean report(String event, double settledSeconds, Usage usage) {
        Row row = new Row(
                size,
                event,
                settledSeconds,
                usage,
                cluster.takeSuspected(),
                cluster.takeMarkedDead(),
                cluster.lacking());
        rows.accept(row);
        return row.isSettled();
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
