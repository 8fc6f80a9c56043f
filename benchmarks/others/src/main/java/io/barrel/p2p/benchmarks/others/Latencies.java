package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Samples;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** How long broadcasts and writes take to the last member, and what they cost. */
final class Latencies {

    private static final int PER_SECOND = 40;
    private static final int WARM_UP_PER_SECOND = 400;

    /** So few that the tree can change between two of them. */
    private static final int SPARSE_PER_SECOND = 1;

    private static final int SPARSE_SECONDS = Integer.getInteger("bench.sparse", 100);

    private final RunningCluster cluster;
    private final Network network;
    private final int count;
    private final Results.Column results;
    private int next;

    Latencies(RunningCluster cluster, Network network, Duration time, Results.Column results) {
        this.cluster = cluster;
        this.network = network;
        this.count = Pacer.count(time, PER_SECOND);
        this.results = results;
    }

    /** Members take turns. Sparse traffic follows, with the last of the delays. */
    void broadcasts() throws IOException {
        IntFunction<String> publish =
                number -> cluster.member(number % cluster.size()).ask("publish " + number);
        measure("Broadcast", publish);
        Delay last = Delay.CHOSEN.get(Delay.CHOSEN.size() - 1);
        measure("Broadcast, " + last.title() + ", 1/s", publish, SPARSE_SECONDS * SPARSE_PER_SECOND, SPARSE_PER_SECOND);
    }

    /** The first member writes. */
    void writes() throws IOException {
        cluster.ask("listen");
        measure("Map write", number -> cluster.member(0).ask("write " + number));
    }

    private void measure(String what, IntFunction<String> operation) throws IOException {
        WarmUp.run(what, cluster.members(), results, () -> {
            await(send(operation, WARM_UP_PER_SECOND, WARM_UP_PER_SECOND));
            await(send(operation, PER_SECOND / 2, PER_SECOND));
        });
        for (Delay delay : Delay.CHOSEN) {
            network.set(delay);
            await(send(operation, PER_SECOND, PER_SECOND)); // the transports adapt to the new round trip
            measure(what + ", " + delay.title(), operation, count, PER_SECOND);
        }
    }

    private void measure(String row, IntFunction<String> operation, int times, int perSecond) throws IOException {
        Supplier<Usage> meter = Usage.fromNow(cluster.members());
        long[] begun = send(operation, times, perSecond);
        Usage usage = meter.get();
        results.add(row, await(begun), usage.nanos() / times);
        results.add(new Figure(row + ", packets", "each"), (double) usage.packets() / times);
    }

    /** Keeps a fixed schedule, and returns when each operation began. */
    private long[] send(IntFunction<String> operation, int times, int perSecond) {
        long origin = System.nanoTime();
        long[] begun = new long[times];
        for (int i = 0; i < times; i++) {
            begun[i] = Long.parseLong(operation.apply(next++));
            Await.passUntil(origin + TimeUnit.SECONDS.toNanos(i + 1L) / perSecond);
        }
        return begun;
    }

    /** Waits until every member has seen the operations that were sent last, and returns how long each took. */
    private Samples await(long[] begun) {
        List<long[]> heard = cluster.ask("heard " + (next - begun.length) + " " + next);
        Samples samples = new Samples();
        for (int i = 0; i < begun.length; i++) {
            samples.add(RunningCluster.last(heard, i) - begun[i]);
        }
        return samples;
    }
}
