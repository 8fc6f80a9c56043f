package io.barrel.p2p.internal.base.clock;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Hybrid logical clock: timestamps that follow the wall clock, never repeat, never go back, and come after every
 * timestamp that was {@linkplain #observe observed}. From Kulkarni, Demirbas, Madappa, Avva and Leone, "Logical
 * Physical Clocks", OPODIS 2014, algorithm of figure 5, with both parts packed in one {@code long} as its section 6
 * suggests.
 *
 * <p>A timestamp is 48 bits of milliseconds since 1970 above 16 bits of counter. The topmost bit stays 0, so timestamps
 * are compared as signed numbers and suffice until the year 6429. A full counter carries into the milliseconds.
 *
 * <p>Promised: timestamps of one clock are unique and strictly increasing, over all threads. Not promised: that a
 * greater timestamp of another node was made later, unless one was observed before the other was made.
 *
 * <p>Any thread may call it, and the latest timestamp is atomic. Only the loop changes what is trusted.
 */
public final class HybridClock {

    // The algorithm keeps (l, c): l the greatest wall time observed, c a counter among equal l. Packed as l << 16 | c,
    // the paper's case distinction is one maximum: the successor of the greatest timestamp seen, or the wall clock if
    // that is ahead.

    private static final int COUNTER_BITS = 16;
    private static final long COUNTER_MASK = (1L << COUNTER_BITS) - 1;
    private static final long MAX_MILLIS = Long.MAX_VALUE >> COUNTER_BITS;
    private static final int NANOS_PER_MILLI = 1_000_000;

    private final LongSupplier wallMillis;
    private final long maxSkewMillis;
    private final AtomicLong last = new AtomicLong();
    private volatile long trusted;
    private volatile long trustedSince;

    /**
     * A clock that has seen no timestamp.
     *
     * @param wallMillis milliseconds since 1970; may step back
     * @param maxSkew how far a timestamp may be ahead of {@code wallMillis} to be observed; not negative
     */
    public HybridClock(LongSupplier wallMillis, Duration maxSkew) {
        if (maxSkew.isNegative()) {
            throw new IllegalArgumentException("maxSkew must not be negative: " + maxSkew);
        }
        this.wallMillis = wallMillis;
        this.maxSkewMillis = Math.min(maxSkew.toMillis(), MAX_MILLIS);
    }

    /** A timestamp greater than every timestamp this clock made or observed. */
    public long now() {
        return successorOf(0);
    }

    /**
     * As {@link #now}, for a caller that has read the wall clock itself. The counter is at least the fraction of the
     * millisecond, so that such timestamps of different nodes are ordered within a millisecond, too.
     */
    public long at(Instant wall) {
        long fraction =
                ((long) (wall.get(ChronoField.NANO_OF_SECOND) % NANOS_PER_MILLI) << COUNTER_BITS) / NANOS_PER_MILLI;
        return successorOf(0, timestamp(wall.toEpochMilli()) + fraction);
    }

    /**
     * Takes in a timestamp made elsewhere.
     *
     * @return a timestamp of this clock, greater than {@code timestamp} and than every timestamp it made or observed
     * @throws ClockSkewException if the timestamp is not {@link #isAcceptable}; the clock has not moved
     */
    public long observe(long timestamp) {
        if (!isAcceptable(timestamp)) {
            throw new ClockSkewException(timestamp, aheadMillis(timestamp), maxSkewMillis);
        }
        return successorOf(timestamp);
    }

    /**
     * Whether {@link #observe} takes the timestamp: it is not negative and at most {@code maxSkew} ahead of the wall
     * clock, or not greater than {@link #highWater}, which it cannot move.
     */
    public boolean isAcceptable(long timestamp) {
        return timestamp >= 0 && (timestamp <= last.get() || !isAhead(timestamp));
    }

    /**
     * Whether a timestamp lies in the future: more than {@code maxSkew} ahead of the wall clock. Some clock was wrong
     * when it was made.
     */
    public boolean isAhead(long timestamp) {
        return aheadMillis(timestamp) > maxSkewMillis && millis(timestamp) - millis(trusted) > maxSkewMillis;
    }

    /**
     * As {@link #advanceTo}, and the timestamp does not count as lying in the future, because the wall clock may be
     * behind. For one thread only.
     */
    public void trust(long timestamp) {
        advanceTo(timestamp);
        if (trusted == 0) {
            trustedSince = wallMillis.getAsLong();
        }
        trusted = highWater();
    }

    /** Whether a timestamp is later than the trusted ones and in the future, so it may not show when it was made. */
    public boolean isAfterTrusted(long timestamp) {
        return trusted != 0 && timestamp > trusted && aheadMillis(timestamp) > maxSkewMillis;
    }

    /** Ends {@link #trust}: the wall clock is right. Returns the time at which the last trust began; 0 if none did. */
    public long distrust() {
        if (trusted != 0) {
            trusted = 0;
            resetIfAhead();
        }
        return trustedSince;
    }

    /** Whether a timestamp is later than another. A timestamp from the future counts as earlier than all others. */
    public boolean isLater(long timestamp, long other) {
        boolean ahead = isAhead(timestamp);
        return ahead == isAhead(other) ? timestamp > other : !ahead;
    }

    /**
     * Continues from the wall clock if the latest timestamp {@linkplain #isAhead lies in the future}: the wall clock
     * was ahead and has been corrected.
     */
    public void resetIfAhead() {
        last.updateAndGet(timestamp -> isAhead(timestamp) ? 0 : timestamp);
    }

    /**
     * The latest timestamp that is {@link #isAcceptable} because of the wall clock alone: the end of the millisecond
     * {@code maxSkew} ahead.
     */
    public long limit() {
        return timestamp(wallMillis.getAsLong() + maxSkewMillis) | COUNTER_MASK;
    }

    /**
     * Continues from a timestamp that was saved on disk: every later timestamp is greater. Not bounded by
     * {@code maxSkew}, because the wall clock may have stepped back since. Does nothing if the clock is already past
     * that timestamp.
     *
     * @param timestamp a timestamp of this node, not negative
     */
    public void advanceTo(long timestamp) {
        if (timestamp < 0) {
            throw new IllegalArgumentException("not a stamp: " + timestamp);
        }
        last.accumulateAndGet(timestamp, Math::max);
    }

    /** The greatest timestamp made, observed or advanced to; 0 if none. */
    public long highWater() {
        return last.get();
    }

    /** The milliseconds since 1970 of a timestamp. */
    public static long millis(long timestamp) {
        return timestamp >>> COUNTER_BITS;
    }

    /** The counter of a timestamp, 0 to 65,535. */
    public static int counter(long timestamp) {
        return (int) (timestamp & COUNTER_MASK);
    }

    /** A timestamp that many milliseconds later, but at most the latest possible one. */
    public static long later(long timestamp, long millis) {
        return timestamp(Math.min(millis(timestamp), MAX_MILLIS - millis) + millis);
    }

    /** The first timestamp of a millisecond. */
    public static long timestamp(long millis) {
        return Math.max(0, Math.min(millis, MAX_MILLIS)) << COUNTER_BITS;
    }

    private long successorOf(long seen) {
        return successorOf(seen, timestamp(wallMillis.getAsLong()));
    }

    private long successorOf(long seen, long wall) {
        while (true) {
            long previous = last.get();
            long floor = Math.max(previous, seen);
            if (floor == Long.MAX_VALUE) {
                throw new IllegalStateException("hybrid clock exhausted: no timestamp comes after " + floor);
            }
            long next = Math.max(floor + 1, wall);
            if (last.compareAndSet(previous, next)) {
                return next;
            }
        }
    }

    /** How many milliseconds a timestamp is ahead of the wall clock; negative if it is behind. */
    public long aheadMillis(long timestamp) {
        return millis(timestamp) - millis(timestamp(wallMillis.getAsLong()));
    }
}
