package io.barrel.p2p.leader;

import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** How a node takes part in an election. Immutable; created by {@link #builder()}. */
public final class CandidacyOptions {

    /** Priority 0, leads even without other candidates, best effort. */
    public static final CandidacyOptions DEFAULT = builder().build();

    /** The highest priority; the lowest is its negative. */
    public static final int MAX_PRIORITY = 1_000_000;

    private final int priority;
    private final boolean preempt;
    private final int minimumCandidates;
    private final Guarantee guarantee;
    private final @Nullable BooleanSupplier fit;

    private CandidacyOptions(Builder from) {
        this.priority = from.priority;
        this.preempt = from.preempt;
        this.minimumCandidates = from.minimumCandidates;
        this.guarantee = from.guarantee;
        this.fit = from.fit;
    }

    /** Starts with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /** The candidate with the highest priority leads; among equals, the one that has taken part for longest. */
    public int priority() {
        return priority;
    }

    /** Whether this node preempts a leader with a lower priority. */
    public boolean preempt() {
        return preempt;
    }

    /** The quorum: how many unsuspected candidates, including this node, it needs to be the leader. */
    public int minimumCandidates() {
        return minimumCandidates;
    }

    /** The guarantee that the application needs. */
    public Guarantee guarantee() {
        return guarantee;
    }

    /** The fitness check, which returns whether this node can do the work; null if there is none. */
    public @Nullable BooleanSupplier fit() {
        return fit;
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof CandidacyOptions other
                && priority == other.priority
                && preempt == other.preempt
                && minimumCandidates == other.minimumCandidates
                && guarantee == other.guarantee
                && Objects.equals(fit, other.fit);
    }

    @Override
    public int hashCode() {
        return Objects.hash(priority, preempt, minimumCandidates, guarantee, fit);
    }

    /** Builds {@link CandidacyOptions}. Not thread-safe. */
    public static final class Builder {

        private int priority;
        private boolean preempt;
        private int minimumCandidates = 1;
        private Guarantee guarantee = Guarantee.BEST_EFFORT;
        private @Nullable BooleanSupplier fit;

        private Builder() {}

        /**
         * Sets {@link CandidacyOptions#priority}, from -{@value #MAX_PRIORITY} to {@value #MAX_PRIORITY}; 0 if not set.
         */
        public Builder priority(int priority) {
            this.priority = priority;
            return this;
        }

        /** Sets {@link CandidacyOptions#preempt}; false if not set. */
        public Builder preempt(boolean preempt) {
            this.preempt = preempt;
            return this;
        }

        /**
         * Sets {@link CandidacyOptions#minimumCandidates}, 1 to 10,000; 1 if not set, so that a node may lead alone.
         */
        public Builder minimumCandidates(int minimumCandidates) {
            this.minimumCandidates = minimumCandidates;
            return this;
        }

        /** Sets {@link CandidacyOptions#guarantee}; {@link Guarantee#BEST_EFFORT} if not set. */
        public Builder guarantee(Guarantee guarantee) {
            this.guarantee = guarantee;
            return this;
        }

        /**
         * Sets {@link CandidacyOptions#fit}. It is called every 5 s on a thread of the node, and may block for as long.
         */
        public Builder fit(BooleanSupplier fit) {
            this.fit = fit;
            return this;
        }

        /**
         * Creates the options.
         *
         * @throws IllegalArgumentException if a number is out of bounds; the message says which
         */
        public CandidacyOptions build() {
            if (Math.abs((long) priority) > MAX_PRIORITY) {
                throw new IllegalArgumentException(
                        "priority must be from -" + MAX_PRIORITY + " to " + MAX_PRIORITY + ", found " + priority);
            }
            if (minimumCandidates < 1 || minimumCandidates > 10_000) {
                throw new IllegalArgumentException(
                        "minimumCandidates must be from 1 to 10000, found " + minimumCandidates);
            }
            return new CandidacyOptions(this);
        }
    }
}
