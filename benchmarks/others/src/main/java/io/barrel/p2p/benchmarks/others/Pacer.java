package io.barrel.p2p.benchmarks.others;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/** Runs an operation with consecutive sequence numbers, and returns when each started. */
final class Pacer {

    /** They take turns, as a web server's do, so that an operation that blocks does not delay the next. */
    static final int THREADS = 8;

    private static final Duration LEAD_TIME = Duration.ofMillis(10);

    private final ExecutorService threads =
            Executors.newFixedThreadPool(THREADS, new CustomizableThreadFactory("sender-"));

    /**
     * Keeps a fixed schedule. An operation whose thread is still busy counts from when it was due, which avoids
     * coordinated omission. Any other counts from when its thread wakes up, which leaves out the latency of the timer.
     */
    long[] paced(IntConsumer operation, int first, int count, int perSecond)
            throws InterruptedException, ExecutionException {
        long[] starts = new long[count];
        long interval = TimeUnit.SECONDS.toNanos(1) / perSecond;
        long origin = System.nanoTime() + LEAD_TIME.toNanos();
        List<Future<?>> senders = new ArrayList<>();
        for (int thread = 0; thread < THREADS; thread++) {
            int offset = thread;
            senders.add(threads.submit(() -> {
                for (int i = offset; i < count; i += THREADS) {
                    starts[i] = awaitTurn(origin + i * interval);
                    operation.accept(first + i);
                }
            }));
        }
        for (Future<?> sender : senders) {
            sender.get();
        }
        return starts;
    }

    private static long awaitTurn(long due) {
        if (System.nanoTime() - due >= 0) {
            return due;
        }
        Await.passUntil(due);
        return System.nanoTime();
    }

    /** How many operations fill that time. */
    static int count(Duration time, int perSecond) {
        return Math.toIntExact(time.multipliedBy(perSecond).toSeconds());
    }
}
