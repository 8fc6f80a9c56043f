package io.barrel.p2p.spring.boot.cache;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The monotonic clock of all caches. One for the JVM, because a transaction does not know which caches it will use.
 *
 * <p>Any thread may read it. Its origin is atomic.
 */
final class CacheClock {

    /** How old a value is assumed to be at most, where that is not known. */
    static final Duration UNKNOWN_AGE = Duration.ofMinutes(1);

    private static final AtomicLong origin = new AtomicLong(System.nanoTime());

    private CacheClock() {}

    /** In nanoseconds. */
    static long now() {
        return System.nanoTime() - origin.get();
    }

    /** The time {@link #UNKNOWN_AGE} ago. */
    static long unknownStart() {
        return now() - UNKNOWN_AGE.toNanos();
    }

    /** For tests. */
    static void advance(Duration time) {
        origin.addAndGet(-time.toNanos());
    }
}
