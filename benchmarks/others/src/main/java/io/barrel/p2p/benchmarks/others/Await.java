package io.barrel.p2p.benchmarks.others;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Waits for what a system tells only if asked. Times are those of {@link System#nanoTime}. */
final class Await {

    static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofMillis(10);

    private Await() {}

    /** Waits until there are so many, and returns when there were. */
    static long until(IntSupplier count, int wanted) {
        return each(() -> count.getAsInt() == wanted)[0];
    }

    /** Waits until each condition has held, and returns when each first did. */
    static long[] each(BooleanSupplier... conditions) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        long[] times = new long[conditions.length];
        while (true) {
            for (int i = 0; i < times.length; i++) {
                if (times[i] == 0 && conditions[i].getAsBoolean()) {
                    times[i] = System.nanoTime();
                }
            }
            if (Arrays.stream(times).allMatch(time -> time != 0)) {
                return times;
            }
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("Waited in vain for " + PATIENCE.toSeconds() + " s");
            }
            pass(PAUSE);
        }
    }

    static void pass(Duration time) {
        passUntil(System.nanoTime() + time.toNanos());
    }

    static void passUntil(long time) {
        while (time - System.nanoTime() > 0) {
            LockSupport.parkNanos(time - System.nanoTime());
        }
    }
}
