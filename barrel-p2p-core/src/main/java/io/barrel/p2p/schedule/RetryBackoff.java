package io.barrel.p2p.schedule;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The exponential backoff between the attempts of a job or a reminder. The node on which an attempt fails computes the
 * time of the next one and replicates it, so that it survives a failover. Immutable; created by {@link #builder()}.
 */
public final class RetryBackoff {

    /** The longest delay of a backoff without a {@link #maxDelay}. */
    public static final Duration DEFAULT_MAX_DELAY = Duration.ofMinutes(10);

    /** Later ticks wait for a retry, and a job remembers missed ticks for little longer. */
    private static final Duration MAX = Duration.ofDays(7);

    /** The first retry follows after 1 s, and the delay doubles with each further one. */
    public static final RetryBackoff DEFAULT = builder().build();

    private final Duration delay;
    private final double multiplier;
    private final @Nullable Duration maxDelay;

    private RetryBackoff(Builder from) {
        this.delay = from.delay;
        this.multiplier = from.multiplier;
        this.maxDelay = from.maxDelay;
    }

    /** Starts with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /** The time from the first failure to the first retry. */
    public Duration delay() {
        return delay;
    }

    /** The factor by which the delay grows with each further failure. */
    public double multiplier() {
        return multiplier;
    }

    /**
     * The longest delay. If null, the delay stops growing at 10 min, or earlier at the time between two ticks unless
     * missed ticks are {@link Missed#ALL} run.
     */
    public @Nullable Duration maxDelay() {
        return maxDelay;
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof RetryBackoff other
                && delay.equals(other.delay)
                && multiplier == other.multiplier
                && Objects.equals(maxDelay, other.maxDelay);
    }

    @Override
    public int hashCode() {
        return Objects.hash(delay, multiplier, maxDelay);
    }

    @Override
    public String toString() {
        return delay + " times " + multiplier + (maxDelay == null ? "" : " up to " + maxDelay);
    }

    /** Builds a {@link RetryBackoff}. Not thread-safe. */
    public static final class Builder {

        private Duration delay = Duration.ofSeconds(1);
        private double multiplier = 2;
        private @Nullable Duration maxDelay;

        private Builder() {}

        /** Sets {@link RetryBackoff#delay}, from 0 to the longest delay; 1 s if not set. */
        public Builder delay(Duration delay) {
            this.delay = delay;
            return this;
        }

        /** Sets {@link RetryBackoff#multiplier}, at least 1, which keeps the delay fixed; 2 if not set. */
        public Builder multiplier(double multiplier) {
            this.multiplier = multiplier;
            return this;
        }

        /** Sets {@link RetryBackoff#maxDelay}, up to 7 days. A first delay of more than 10 min requires it. */
        public Builder maxDelay(@Nullable Duration maxDelay) {
            this.maxDelay = maxDelay;
            return this;
        }

        /**
         * Creates the backoff.
         *
         * @throws IllegalArgumentException if a value is out of bounds; the message says which
         */
        public RetryBackoff build() {
            Duration longest = Objects.requireNonNullElse(maxDelay, DEFAULT_MAX_DELAY);
            if (longest.isNegative() || longest.compareTo(MAX) > 0) {
                throw new IllegalArgumentException("maxDelay must be from 0 to 7 days, found " + longest);
            }
            if (delay.isNegative() || delay.compareTo(longest) > 0) {
                throw new IllegalArgumentException(
                        "delay must be from 0 to maxDelay (" + longest + "), found " + delay);
            }
            if (!Double.isFinite(multiplier) || multiplier < 1) {
                throw new IllegalArgumentException("multiplier must be a number of at least 1, found " + multiplier);
            }
            return new RetryBackoff(this);
        }
    }
}
