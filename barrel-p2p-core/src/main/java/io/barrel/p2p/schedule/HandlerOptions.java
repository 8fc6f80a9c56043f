package io.barrel.p2p.schedule;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** How a node handles the reminders of a topic. Each node applies its own. Immutable; created by {@link #builder()}. */
public final class HandlerOptions {

    /** No timeout, no concurrency limit and the default backoff. */
    public static final HandlerOptions DEFAULT = builder().build();

    private final @Nullable Duration timeout;
    private final int concurrency;
    private final RetryBackoff backoff;

    private HandlerOptions(Builder from) {
        this.timeout = from.timeout;
        this.concurrency = from.concurrency;
        this.backoff = from.backoff;
    }

    /** Starts with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /** The {@linkplain Reminder#timeout timeout} of reminders without their own; null for none. */
    public @Nullable Duration timeout() {
        return timeout;
    }

    /** How many reminders of the topic may run at once on this node; {@link Integer#MAX_VALUE} for no limit. */
    public int concurrency() {
        return concurrency;
    }

    /** The delays after attempts that fail on this node. */
    public RetryBackoff backoff() {
        return backoff;
    }

    /** Builds {@link HandlerOptions}. Not thread-safe. */
    public static final class Builder {

        private @Nullable Duration timeout;
        private int concurrency = Integer.MAX_VALUE;
        private RetryBackoff backoff = RetryBackoff.DEFAULT;

        private Builder() {}

        /** Sets {@link HandlerOptions#timeout}, 1 s to 3,650 days; none if null or not set. */
        public Builder timeout(@Nullable Duration timeout) {
            this.timeout = timeout;
            return this;
        }

        /**
         * Sets {@link HandlerOptions#concurrency}, at least 1. It adds no threads to {@link ScheduleConfig#threads}.
         * Further reminders wait without a thread, and use up no attempt. A run that ignores its interrupt counts until
         * it returns.
         */
        public Builder concurrency(int concurrency) {
            this.concurrency = concurrency;
            return this;
        }

        /** Sets {@link HandlerOptions#backoff}; {@link RetryBackoff#DEFAULT} if not set. */
        public Builder backoff(RetryBackoff backoff) {
            this.backoff = Objects.requireNonNull(backoff, "backoff");
            return this;
        }

        /**
         * Creates the options.
         *
         * @throws IllegalArgumentException if a value is out of bounds; the message says which
         */
        public HandlerOptions build() {
            JobOptions.checkDuration("timeout", timeout);
            if (concurrency < 1) {
                throw new IllegalArgumentException("concurrency must be at least 1, found " + concurrency);
            }
            return new HandlerOptions(this);
        }
    }
}
