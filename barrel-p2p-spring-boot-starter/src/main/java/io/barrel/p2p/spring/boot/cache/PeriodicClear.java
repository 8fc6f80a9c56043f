package io.barrel.p2p.spring.boot.cache;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Takes the place of {@code expire-after-write} in a store that has none. Needs no timer: the first access after a
 * period clears the store. Each period is up to a fifth shorter at random, so that the nodes do not reload together.
 * Times are in milliseconds since 1970. Any thread.
 */
final class PeriodicClear {

    private final long periodMillis;
    private final AtomicLong dueAt;

    PeriodicClear(Duration period, long now) {
        this.periodMillis = Math.min(TimeUnit.MILLISECONDS.convert(period), Long.MAX_VALUE / 2);
        this.dueAt = new AtomicLong(next(now));
    }

    private long next(long now) {
        return now + periodMillis - ThreadLocalRandom.current().nextLong(periodMillis / 5 + 1);
    }

    /** Whether the caller must clear the store: once in each period, and after the clock was set back beyond it. */
    boolean poll(long now) {
        long due = dueAt.get();
        return (now >= due || now < due - periodMillis - 1_000) && dueAt.compareAndSet(due, next(now));
    }
}
