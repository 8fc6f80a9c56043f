package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Samples;
import io.barrel.p2p.benchmarks.Settings;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** The first five minutes of one {@link Deployment}. */
final class PacedRun {

    private static final boolean REAL_TIME = Boolean.getBoolean("bench.realtime");

    /** With four operations, these take a minute. */
    private static final List<Load> MINUTE = List.of(new Load(100, scaled(1_000)), new Load(1_000, scaled(5_000)));

    /** Shortens minutes 2 to 4. A batch arrives before the next is sent, which bounds what is in flight. */
    private static final Load BATCH = new Load(5_000, scaled(1_000));

    private static final int BATCHES = 18;
    private static final int UNPACED_MILLIS = scaled(3_000);
    private static final int MAX_COMPILING_SECONDS = scaled(20);
    private static final Duration IDLE_COMPILERS = Duration.ofMillis(50);

    /** Deferred work, such as acknowledgements and commits, counts too. */
    private static final Duration TAIL = Duration.ofMillis(200);

    private static final double MICRO = 1e3;

    private final Deployment deployment;
    private final Map<Operation, Results.Column> columns;
    private final Map<Operation, Long> lost = new EnumMap<>(Operation.class);
    private final Map<Operation, Long> duplicated = new EnumMap<>(Operation.class);
    private int next;

    private record Load(int perSecond, int count) {}

    PacedRun(Deployment deployment, Map<Operation, Results.Column> columns) {
        this.deployment = deployment;
        this.columns = columns;
    }

    static String description() {
        return "minutes 2 to 4 " + (REAL_TIME ? "in real time" : "shortened") + ", bench.share " + Settings.share();
    }

    private static int scaled(int amount) {
        return (int) Math.ceil(amount * Settings.share());
    }

    void run() {
        // Some systems connect on first use, which would be the p99 of the first row.
        sendEach(new Load(100, 1));
        measureMinute(1);
        if (REAL_TIME) {
            for (int minute = 2; minute <= 4; minute++) {
                minute((operation, load) -> send(operation, prepare(operation, load)));
            }
        } else {
            for (int batch = 0; batch < BATCHES; batch++) {
                sendEach(BATCH);
            }
            awaitIdleCompilers();
        }
        measureMinute(5);
        if (columns.containsKey(Operation.CALL)) {
            measure("One unpaced caller", Operation.CALL, "unpaced " + next + " " + UNPACED_MILLIS);
        }
        columns.forEach((operation, column) -> {
            column.add(
                    new Figure("Lost in the whole run", "deliveries"),
                    lost.getOrDefault(operation, 0L).doubleValue());
            column.add(
                    new Figure("Duplicated in the whole run", "deliveries"),
                    duplicated.getOrDefault(operation, 0L).doubleValue());
        });
    }

    private void sendEach(Load load) {
        columns.keySet().forEach(operation -> send(operation, prepare(operation, load)));
    }

    private void measureMinute(int minute) {
        minute((operation, load) -> measure(
                String.format(Locale.ROOT, "Minute %d, %,d/s", minute, load.perSecond()),
                operation,
                prepare(operation, load)));
    }

    private void minute(BiConsumer<Operation, Load> step) {
        for (Load load : MINUTE) {
            for (Operation operation : Operation.values()) {
                if (columns.containsKey(operation)) {
                    step.accept(operation, load);
                } else if (REAL_TIME) {
                    Await.pass(Duration.ofSeconds(load.count()).dividedBy(load.perSecond()));
                }
            }
        }
    }

    private void awaitIdleCompilers() {
        for (int second = 0; second < MAX_COMPILING_SECONDS; second++) {
            Supplier<Usage> usage = Usage.fromNow(deployment.applications());
            Await.pass(Duration.ofSeconds(1));
            if (usage.get().compilerNanos() < IDLE_COMPILERS.toNanos()) {
                return;
            }
        }
    }

    /** Caches what will be evicted, and returns the request for the sender. */
    private String prepare(Operation operation, Load load) {
        String range = next + " " + load.count();
        if (operation == Operation.EVICTION) {
            deployment.applications().forEach(application -> application.ask("load " + range));
        }
        return "paced " + range + " " + load.perSecond() + " " + operation;
    }

    /** Waits for the receivers, and returns the first sequence number and the count. */
    private String send(Operation operation, String request) {
        int count = Integer.parseInt(deployment.sender().ask(request));
        String range = next + " " + count;
        next += count;
        for (long[] faults : askReceivers(operation, "await " + range)) {
            lost.merge(operation, faults[0], Long::sum);
            duplicated.merge(operation, faults[1], Long::sum);
        }
        return range;
    }

    private List<long[]> askReceivers(Operation operation, String request) {
        return operation.receivers(deployment.applications()).stream()
                .map(receiver -> RunningCluster.numbers(receiver.ask(request)))
                .toList();
    }

    private void measure(String row, Operation operation, String request) {
        Supplier<Usage> meter = Usage.fromNow(operation.involved(deployment.processes()));
        String range = send(operation, request);
        Await.pass(TAIL);
        Usage usage = meter.get();

        long[] starts = RunningCluster.numbers(deployment.sender().ask("starts"));
        List<long[]> arrivals = askReceivers(operation, "arrivals " + range);
        Samples latencies = new Samples();
        long end = starts[0];
        for (int i = 0; i < starts.length; i++) {
            long earlier = Math.min(arrivals.get(0)[i], arrivals.get(1)[i]);
            long later = Math.max(arrivals.get(0)[i], arrivals.get(1)[i]);
            if (earlier == Arrivals.MISSING) {
                continue; // counted as lost
            }
            if (earlier < starts[i]) {
                throw new IllegalStateException(
                        row + ": " + operation + " was seen before it was sent, as when a whole cache is cleared");
            }
            latencies.add(later - starts[i]);
            end = Math.max(end, later);
        }

        double count = starts.length;
        Results.Column column = Objects.requireNonNull(columns.get(operation));
        column.add(new Figure(row + ", p50", "µs"), latencies.percentile(0.5) / MICRO);
        column.add(new Figure(row + ", p99", "µs"), latencies.percentile(0.99) / MICRO);
        column.add(new Figure(row + ", CPU", "µs each"), usage.nanos() / MICRO / count);
        column.add(
                new Figure(row + ", CPU without JIT", "µs each"),
                (usage.nanos() - usage.compilerNanos()) / MICRO / count);
        column.add(new Figure(row + ", context switches", "each"), usage.switches() / count);
        column.add(new Figure(row + ", achieved rate", "1/s"), count / Results.seconds(starts[0], end));
    }
}
