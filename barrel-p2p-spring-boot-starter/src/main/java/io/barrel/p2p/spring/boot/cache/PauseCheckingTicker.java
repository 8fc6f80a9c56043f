package io.barrel.p2p.spring.boot.cache;

import com.github.benmanes.caffeine.cache.Ticker;
import io.barrel.p2p.internal.state.eviction.EvictionBus;
import java.util.concurrent.TimeUnit;

/**
 * The system's ticker, which also checks whether the node has paused. Caffeine reads it for each hit in a cache with an
 * expiry, and a second read of a clock would make that hit a third slower. Any thread.
 */
final class PauseCheckingTicker implements Ticker {

    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final EvictionBus bus;
    private volatile long checkedAt = System.nanoTime();

    /** The latest {@link EvictionBus#validUntil} that has expired. */
    private volatile long passed = Long.MIN_VALUE;

    PauseCheckingTicker(EvictionBus bus) {
        this.bus = bus;
    }

    @Override
    public long read() {
        long now = System.nanoTime();
        if (now - checkedAt > PERIOD_NANOS) {
            long validUntil = bus.validUntil();
            if (bus.millis() >= validUntil) {
                passed = validUntil;
            }
            checkedAt = now;
        }
        return now;
    }

    /** Whether the value that the caller has just read must not be served. */
    boolean isStale() {
        long validUntil = bus.validUntil();
        return validUntil == passed || validUntil == Long.MIN_VALUE;
    }
}
