package io.barrel.p2p.schedule;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.leader.Guarantee;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The options of a job. Immutable; created by {@link #builder()}. */
public final class JobOptions {

    // Before DEFAULT, which is checked against it.
    private static final Duration MAX_INITIAL_DELAY = Duration.ofDays(1);

    /** Of missed ticks only the last one runs, however late; each occurrence is tried up to 10 times. */
    public static final JobOptions DEFAULT = builder().build();

    /** The largest number of attempts. */
    public static final int MAX_ATTEMPTS = 1_000;

    private static final Duration MIN_DURATION = Duration.ofSeconds(1);
    private static final Duration MAX_DURATION = Duration.ofDays(3_650);

    private final Missed missed;
    private final @Nullable Duration notLaterThan;
    private final int attempts;
    private final @Nullable Duration timeout;
    private final Duration initialDelay;
    private final Guarantee guarantee;
    private final RetryBackoff backoff;

    private JobOptions(Builder from) {
        this.missed = from.missed;
        this.notLaterThan = from.notLaterThan;
        this.attempts = from.attempts;
        this.timeout = from.timeout;
        this.initialDelay = from.initialDelay;
        this.guarantee = from.guarantee;
        this.backoff = from.backoff;
    }

    /** Starts with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /** What happens to ticks that no node could run in time. */
    public Missed missed() {
        return missed;
    }

    /** How long after its time an occurrence may still start; null for no limit. */
    public @Nullable Duration notLaterThan() {
        return notLaterThan;
    }

    /**
     * The maximum number of attempts for an occurrence whose job fails. Even with 1, a run whose node dies or goes
     * silent runs again.
     */
    public int attempts() {
        return attempts;
    }

    /** How long an attempt may take before it is interrupted and counts as failed; null for no limit. */
    public @Nullable Duration timeout() {
        return timeout;
    }

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public long timeoutMillis() {
        return timeout == null ? 0 : timeout.toMillis();
    }

    /** How long a node waits after its start before it runs the job. */
    public Duration initialDelay() {
        return initialDelay;
    }

    /** Whether runs on two nodes may overlap, as in a network partition. */
    public Guarantee guarantee() {
        return guarantee;
    }

    /** The delays between attempts. */
    public RetryBackoff backoff() {
        return backoff;
    }

    static void checkDuration(String name, @Nullable Duration value) {
        if (value != null && (value.compareTo(MIN_DURATION) < 0 || value.compareTo(MAX_DURATION) > 0)) {
            throw new IllegalArgumentException(name + " must be from 1 s to 3,650 days, found " + value);
        }
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof JobOptions other
                && missed == other.missed
                && Objects.equals(notLaterThan, other.notLaterThan)
                && attempts == other.attempts
                && Objects.equals(timeout, other.timeout)
                && initialDelay.equals(other.initialDelay)
                && guarantee == other.guarantee
                && backoff.equals(other.backoff);
    }

    @Override
    public int hashCode() {
        return Objects.hash(missed, notLaterThan, attempts, timeout, initialDelay, guarantee, backoff);
    }

    @Override
    public String toString() {
        return "missed: " + missed + ", not later than: " + (notLaterThan == null ? "any time" : notLaterThan)
                + ", attempts: " + attempts + (timeout == null ? "" : ", timeout: " + timeout)
                + (initialDelay.isZero() ? "" : ", initial delay: " + initialDelay)
                + (guarantee == Guarantee.BEST_EFFORT ? "" : ", guarantee: " + guarantee)
                + (backoff.equals(RetryBackoff.DEFAULT) ? "" : ", backoff: " + backoff);
    }

    /** Builds {@link JobOptions}. Not thread-safe. */
    public static final class Builder {

        private Missed missed = Missed.ONCE;
        private @Nullable Duration notLaterThan;
        private int attempts = 10;
        private @Nullable Duration timeout;
        private Duration initialDelay = Duration.ZERO;
        private Guarantee guarantee = Guarantee.BEST_EFFORT;
        private RetryBackoff backoff = RetryBackoff.DEFAULT;

        private Builder() {}

        /** Sets {@link JobOptions#missed}; {@link Missed#ONCE} if not set. */
        public Builder missed(Missed missed) {
            this.missed = missed;
            return this;
        }

        /** Sets {@link JobOptions#notLaterThan}, 1 s to 3,650 days; no limit if null or not set. */
        public Builder notLaterThan(@Nullable Duration notLaterThan) {
            this.notLaterThan = notLaterThan;
            return this;
        }

        /** Sets {@link JobOptions#attempts}, 1 to {@value #MAX_ATTEMPTS}; 10 if not set. */
        public Builder attempts(int attempts) {
            this.attempts = attempts;
            return this;
        }

        /** Sets {@link JobOptions#backoff}; {@link RetryBackoff#DEFAULT} if not set. Each node applies its own. */
        public Builder backoff(RetryBackoff backoff) {
            this.backoff = Objects.requireNonNull(backoff, "backoff");
            return this;
        }

        /**
         * Sets {@link JobOptions#timeout}, 1 s to 3,650 days; none if null or not set. A run that has not ended 10 s
         * after the interrupt is abandoned: other nodes may run the job concurrently with it. Each node applies its own
         * value.
         */
        public Builder timeout(@Nullable Duration timeout) {
            this.timeout = timeout;
            return this;
        }

        /**
         * Sets {@link JobOptions#initialDelay}, 0 to 1 day; 0 if not set. It counts from the start of the node, or from
         * when the job is scheduled if that is later. Other nodes run the job meanwhile; if none can, its ticks are
         * missed ticks. Each node applies its own value.
         */
        public Builder initialDelay(Duration initialDelay) {
            this.initialDelay = initialDelay;
            return this;
        }

        /**
         * Sets {@link JobOptions#guarantee}; {@link Guarantee#BEST_EFFORT} if not set. With
         * {@link Guarantee#EXCLUSIVE}, a node runs the job only while it holds the job's lease, and interrupts the run
         * if that ends. A run that was abandoned keeps the lease, so other nodes wait for it. Each node applies its own
         * value.
         */
        public Builder guarantee(Guarantee guarantee) {
            this.guarantee = guarantee;
            return this;
        }

        /**
         * Creates the options.
         *
         * @throws IllegalArgumentException if a value is out of bounds; the message says which
         */
        public JobOptions build() {
            if (attempts < 1 || attempts > MAX_ATTEMPTS) {
                throw new IllegalArgumentException(
                        "attempts must be from 1 to " + MAX_ATTEMPTS + ", found " + attempts);
            }
            checkDuration("notLaterThan", notLaterThan);
            checkDuration("timeout", timeout);
            if (initialDelay.isNegative() || initialDelay.compareTo(MAX_INITIAL_DELAY) > 0) {
                throw new IllegalArgumentException("initialDelay must be from 0 to 1 day, found " + initialDelay);
            }
            return new JobOptions(this);
        }
    }
}
