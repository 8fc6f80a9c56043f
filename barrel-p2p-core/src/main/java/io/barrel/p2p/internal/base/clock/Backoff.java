package io.barrel.p2p.internal.base.clock;

/** An exponential backoff: delays in milliseconds that double from the first, and never exceed the maximum. */
public record Backoff(long firstMillis, long maxMillis) {

    /** Keeps the shift from overflowing. */
    private static final int MAX_DOUBLINGS = 20;

    /** The delay after {@code retries} earlier delays. */
    public long delay(int retries) {
        return Math.min(maxMillis, Math.min(maxMillis, firstMillis) << Math.min(retries, MAX_DOUBLINGS));
    }

    /** The delay that follows {@code previousMillis}; the first delay if that is 0. */
    public long after(long previousMillis) {
        return Math.min(maxMillis, Math.max(firstMillis, 2 * previousMillis));
    }
}
