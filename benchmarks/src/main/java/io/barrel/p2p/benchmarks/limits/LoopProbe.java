package io.barrel.p2p.benchmarks.limits;

import io.barrel.p2p.BarrelP2p;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures a node's loop from outside. A query of the paths is a short task in the loop's queue, so a stall lies
 * between two answers, and the loop's CPU time between them is its length. An idle loop gets no queries.
 */
final class LoopProbe {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final long RESOLUTION_NANOS = 5_000_000;

    private final BarrelP2p node;

    private @Nullable Thread loop;
    private long used;
    private long usedAtAnswer;
    private long longest;

    /** Watches a node that is about to start. What its loop does until it takes queries counts as one stretch. */
    @SuppressWarnings("FutureReturnValueIgnored") // a query fails when the node stops, which ends the probe
    LoopProbe(BarrelP2p node) {
        this.node = node;
        Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(this::probe, 0, RESOLUTION_NANOS, TimeUnit.NANOSECONDS);
    }

    private void probe() {
        if (node.node().isPresent() && stretch() >= RESOLUTION_NANOS) {
            node.paths().all().toCompletableFuture().join();
            onAnswer();
        }
    }

    private Thread findLoop() {
        String name = "barrel-p2p-" + node.node().orElseThrow().self().address().port();
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals(name))
                .findAny()
                .orElseThrow();
    }

    private synchronized void onAnswer() {
        longest = Math.max(longest, stretch());
        usedAtAnswer = used;
    }

    private synchronized long stretch() {
        return used() - usedAtAnswer;
    }

    /** The CPU time of the loop in nanoseconds; after the end of its thread, the last that was seen. */
    synchronized long used() {
        if (loop == null) {
            loop = findLoop();
        }
        used = Math.max(used, THREADS.getThreadCpuTime(loop.threadId()));
        return used;
    }

    /** The longest stall since the last call in nanoseconds, including one that has not ended. */
    synchronized long takeLongest() {
        long result = Math.max(longest, stretch());
        longest = 0;
        return result;
    }
}
