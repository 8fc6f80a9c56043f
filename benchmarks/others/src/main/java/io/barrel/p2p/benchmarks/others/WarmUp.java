package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Comparison;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Supplier;

/**
 * Repeats traffic until the JIT compilers stay idle under it. A pause would prove nothing: HotSpot postpones methods
 * while its queue is long, and considers them again only when they are called.
 */
final class WarmUp {

    private static final Duration WINDOW = Duration.ofSeconds(10);

    /** In percent of one core, for the compilers of all processes together. */
    private static final int IDLE = Integer.getInteger("bench.idle", 5);

    private static final Duration LIMIT = Duration.ofSeconds(Integer.getInteger("bench.limit", 400));

    private WarmUp() {}

    /** Runs the traffic at least once. If the time limit ends the warm-up, the results say so. */
    static void run(String what, Collection<Child> processes, Results.Column results, Action traffic)
            throws IOException {
        long begun = System.nanoTime();
        while (true) {
            long opened = System.nanoTime();
            Supplier<Usage> meter = Usage.fromNow(processes);
            do {
                traffic.run();
            } while (!hasPassed(WINDOW, opened) && !hasPassed(LIMIT, begun));
            double busy = Usage.percentSince(opened, meter.get().compilerNanos());
            String state = "the compilers use " + Comparison.number(busy) + " % of a core";
            System.err.println("Warming up: " + state);
            if (busy < IDLE && hasPassed(WINDOW, opened)) {
                break;
            }
            if (hasPassed(LIMIT, begun)) {
                results.note(what + ": the warm-up reached its limit of " + LIMIT.toSeconds() + " s; " + state);
                break;
            }
        }
        Results.Column table = results.in("Warm-up");
        table.add(new Figure(what + ": duration", "s"), Results.seconds(begun, System.nanoTime()));
        table.add(
                new Figure(what + ": CPU time of all compilers since the start", "s"),
                Results.seconds(0, Usage.sinceStart(processes).compilerNanos()));
    }

    private static boolean hasPassed(Duration time, long since) {
        return System.nanoTime() - since >= time.toNanos();
    }
}
