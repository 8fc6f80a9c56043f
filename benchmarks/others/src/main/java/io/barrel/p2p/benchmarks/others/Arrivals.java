package io.barrel.p2p.benchmarks.others;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** When this process saw each sequence number, by {@link System#nanoTime}, one clock for all processes on Linux. */
final class Arrivals {

    static final long MISSING = 0;

    private static final Duration LOST_AFTER = Duration.ofSeconds(15);

    /** Enough for a warm-up of 20 minutes. */
    private static final int CAPACITY = 2_000_000;

    private final AtomicLongArray times = new AtomicLongArray(CAPACITY);
    private final AtomicInteger duplicates = new AtomicInteger();

    void add(Price price) {
        if (!times.compareAndSet(price.number(), MISSING, System.nanoTime())) {
            duplicates.incrementAndGet();
        }
    }

    /** Waits for those sequence numbers, and returns how many are lost. */
    int await(int first, int count) {
        long deadline = System.nanoTime() + LOST_AFTER.toNanos();
        int lost = 0;
        for (int number = first; number < first + count; number++) {
            while (times.get(number) == MISSING && System.nanoTime() - deadline < 0) {
                Await.pass(Duration.ofMillis(10));
            }
            if (times.get(number) == MISSING) {
                lost++;
            }
        }
        return lost;
    }

    /** The number of duplicates since the last call. */
    int takeDuplicates() {
        return duplicates.getAndSet(0);
    }

    LongStream times(int first, int count) {
        return IntStream.range(first, first + count).mapToLong(times::get);
    }
}
