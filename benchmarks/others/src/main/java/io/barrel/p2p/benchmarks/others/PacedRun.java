package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Samples;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Measures one {@link Deployment}: first in its new JVMs, and after one warm-up with each {@link Delay}. */
final class PacedRun {

    // Operations a second.
    private static final int ORDINARY = 100;
    private static final int HIGH = 1_000;
    private static final int WARM_UP = 2_000;

    /** In the warm-up, a batch arrives before the next is sent, which bounds what is in flight. */
    private static final int BATCH = 1_000;

    /** Enough operations for the transports to adapt to another round trip or rate. */
    private static final int LEAD_IN = 20;

    /** Deferred work, such as acknowledgements and commits, counts too. */
    private static final Duration TAIL = Duration.ofMillis(200);

    private final Deployment deployment;
    private final Network network;
    private final List<Operation> operations;
    private final Duration time;
    private final Results.Column results;
    private int next;

    PacedRun(
            Deployment deployment, Network network, List<Operation> operations, Duration time, Results.Column results) {
        this.deployment = deployment;
        this.network = network;
        this.operations = operations;
        this.time = time;
        this.results = results;
    }

    void run() throws IOException {
        measureEach("new JVMs", ORDINARY);
        WarmUp.run("All operations", deployment.applications(), results, this::warmUp);

        long begun = System.nanoTime();
        Supplier<Usage> meter = Usage.fromNow(deployment.applications());
        for (Delay delay : Delay.CHOSEN) {
            network.set(delay);
            measureEach(delay.title(), ORDINARY);
        }
        String last = Delay.CHOSEN.get(Delay.CHOSEN.size() - 1).title();
        measureEach(last + ", 1,000/s", HIGH);
        if (deployment.hasServer()) {
            network.shareZone(0, Deployment.SERVER);
            measureEach(last + ", server in the sender's zone", ORDINARY);
        }
        results.in("Warm-up")
                .add(
                        new Figure("Compilers during the measurements after it", "% of a core"),
                        Usage.percentSince(begun, meter.get().compilerNanos()));
    }

    /** Includes each delay and the ordinary rate, because they take other paths through the code. */
    private void warmUp() {
        for (Delay delay : Delay.CHOSEN) {
            network.set(delay);
            for (Operation operation : operations) {
                prepare(operation, BATCH + LEAD_IN);
                send(operation, BATCH, WARM_UP);
                send(operation, LEAD_IN, ORDINARY);
            }
        }
    }

    private void measureEach(String condition, int perSecond) {
        int count = Pacer.count(time, perSecond);
        for (Operation operation : operations) {
            prepare(operation, LEAD_IN + count);
            send(operation, LEAD_IN, ORDINARY);
            Supplier<Usage> meter = Usage.fromNow(operation.involved(deployment.processes()));
            String range = send(operation, count, perSecond);
            Await.pass(TAIL);
            Usage usage = meter.get();
            results.in(operation.title())
                    .add(operation.title() + ", " + condition, latencies(operation, range), usage.nanos() / count);
        }
    }

    /** Caches what will be evicted. */
    private void prepare(Operation operation, int count) {
        if (operation == Operation.EVICTION) {
            deployment.applications().forEach(application -> application.ask("load " + next + " " + count));
        }
    }

    /** Waits for the receivers, and returns the first sequence number and the count. */
    private String send(Operation operation, int count, int perSecond) {
        String range = next + " " + count;
        next += count;
        deployment.sender().ask("paced " + range + " " + perSecond + " " + operation);
        for (long[] faults : askReceivers(operation, "await " + range)) {
            if (faults[0] + faults[1] > 0) {
                results.note("%s at %d a second: a receiver missed %d of %d, and had %d duplicates"
                        .formatted(operation.title(), perSecond, faults[0], count, faults[1]));
            }
        }
        return range;
    }

    private List<long[]> askReceivers(Operation operation, String request) {
        return operation.receivers(deployment.applications()).stream()
                .map(receiver -> RunningCluster.numbers(receiver.ask(request)))
                .toList();
    }

    private Samples latencies(Operation operation, String range) {
        long[] starts = RunningCluster.numbers(deployment.sender().ask("starts"));
        List<long[]> arrivals = askReceivers(operation, "arrivals " + range);
        Samples latencies = new Samples();
        for (int i = 0; i < starts.length; i++) {
            long earlier = Math.min(arrivals.get(0)[i], arrivals.get(1)[i]);
            if (earlier == Arrivals.MISSING) {
                continue; // noted as missed
            }
            if (earlier < starts[i]) {
                throw new IllegalStateException(
                        operation + " was seen before it was sent, as when a whole cache is cleared");
            }
            latencies.add(RunningCluster.last(arrivals, i) - starts[i]);
        }
        return latencies;
    }
}
