package io.barrel.p2p.membership;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import java.time.Duration;

/**
 * Parameters of HyParView. Sizes and walk lengths are those of the DSN 2007 paper (section 5.1: 10,000 nodes, active 5,
 * passive 30, ARWL 6, PRWL 3); times are those of the Erlang original, which has no rotate or heal period. Created by
 * {@link #builder()}.
 *
 * @param activeSize bound of the active view, 1 to 64
 * @param passiveSize bound of the passive view, 0 to 4,096
 * @param arwl active random walk length, hops of a FORWARD_JOIN, 0 to 32
 * @param prwl passive random walk length, hops at which it is remembered, 0 to {@code arwl}
 * @param shuffleLength peers per shuffle, the sender included, 1 to 64
 * @param shufflePeriod time between shuffles
 * @param maxFailCount failed attempts after which a peer leaves the passive view, at least 1
 * @param baseBackoff wait after a first failure, doubled for each further one up to 5 min
 * @param passiveMaxAge age from which an entry of a full passive view may be replaced
 * @param pendingTimeout how long a proposal may stay unanswered
 * @param rotatePeriod time between two exchanges of an active peer for a passive one
 * @param healPeriod time between two dials of a peer that was lost, while there is one
 * @param optimize what the active view prefers
 */
public record HyParViewConfig(
        int activeSize,
        int passiveSize,
        int arwl,
        int prwl,
        int shuffleLength,
        Duration shufflePeriod,
        int maxFailCount,
        Duration baseBackoff,
        Duration passiveMaxAge,
        Duration pendingTimeout,
        Duration rotatePeriod,
        Duration healPeriod,
        Optimize optimize) {

    /** What an active view prefers. */
    public enum Optimize {
        /** Nothing: edges are random. */
        NONE,
        /**
         * Near peers, by measured round-trip time. The farthest peer is always kept, so that regions stay connected
         * (after X-BOT: Leitão, Marques, Pereira, Rodrigues, SRDS 2009).
         */
        RTT
    }

    /** The defaults. */
    public static final HyParViewConfig DEFAULT = new HyParViewConfig(
            5,
            30,
            6,
            3,
            8,
            Duration.ofSeconds(10),
            5,
            Duration.ofSeconds(1),
            Duration.ofMinutes(5),
            Duration.ofSeconds(30),
            Duration.ofMinutes(5),
            Duration.ofSeconds(30),
            Optimize.NONE);

    /**
     * Checks the bounds.
     *
     * @throws InvalidConfigurationException naming the property, its value and the range
     */
    public HyParViewConfig {
        ConfigChecks.range("membership.active-size", activeSize, 1, 64);
        ConfigChecks.range("membership.passive-size", passiveSize, 0, 4096);
        ConfigChecks.range("membership.arwl", arwl, 0, 32);
        ConfigChecks.range("membership.prwl", prwl, 0, arwl);
        ConfigChecks.range("membership.shuffle-length", shuffleLength, 1, 64);
        ConfigChecks.range("membership.max-fail-count", maxFailCount, 1, 1000);
        positive("shuffle-period", shufflePeriod);
        positive("base-backoff", baseBackoff);
        positive("passive-max-age", passiveMaxAge);
        positive("pending-timeout", pendingTimeout);
        positive("rotate-period", rotatePeriod);
        positive("heal-period", healPeriod);
    }

    /** A builder that starts from the {@linkplain #DEFAULT defaults}. */
    public static Builder builder() {
        return new Builder();
    }

    /** A copy with another rotate-period. */
    public HyParViewConfig withRotatePeriod(Duration period) {
        return with(period, healPeriod, optimize);
    }

    /** A copy with another heal-period. */
    public HyParViewConfig withHealPeriod(Duration period) {
        return with(rotatePeriod, period, optimize);
    }

    /** A copy with another preference. */
    public HyParViewConfig withOptimize(Optimize preference) {
        return with(rotatePeriod, healPeriod, preference);
    }

    private HyParViewConfig with(Duration newRotatePeriod, Duration newHealPeriod, Optimize newOptimize) {
        return new HyParViewConfig(
                activeSize,
                passiveSize,
                arwl,
                prwl,
                shuffleLength,
                shufflePeriod,
                maxFailCount,
                baseBackoff,
                passiveMaxAge,
                pendingTimeout,
                newRotatePeriod,
                newHealPeriod,
                newOptimize);
    }

    private static void positive(String name, Duration value) {
        if (value.toMillis() < 1) {
            throw new InvalidConfigurationException("membership." + name, value, "must be at least 1ms");
        }
    }

    /** Builds a {@link HyParViewConfig}. Not thread-safe. */
    public static final class Builder {

        private int activeSize = DEFAULT.activeSize;
        private int passiveSize = DEFAULT.passiveSize;
        private int arwl = DEFAULT.arwl;
        private int prwl = DEFAULT.prwl;
        private int shuffleLength = DEFAULT.shuffleLength;
        private Duration shufflePeriod = DEFAULT.shufflePeriod;
        private int maxFailCount = DEFAULT.maxFailCount;
        private Duration baseBackoff = DEFAULT.baseBackoff;
        private Duration passiveMaxAge = DEFAULT.passiveMaxAge;
        private Duration pendingTimeout = DEFAULT.pendingTimeout;
        private Duration rotatePeriod = DEFAULT.rotatePeriod;
        private Duration healPeriod = DEFAULT.healPeriod;
        private Optimize optimize = DEFAULT.optimize;

        private Builder() {}

        /** Sets {@link HyParViewConfig#activeSize}. */
        public Builder activeSize(int activeSize) {
            this.activeSize = activeSize;
            return this;
        }

        /** Sets {@link HyParViewConfig#passiveSize}. */
        public Builder passiveSize(int passiveSize) {
            this.passiveSize = passiveSize;
            return this;
        }

        /** Sets {@link HyParViewConfig#arwl}. */
        public Builder arwl(int arwl) {
            this.arwl = arwl;
            return this;
        }

        /** Sets {@link HyParViewConfig#prwl}. */
        public Builder prwl(int prwl) {
            this.prwl = prwl;
            return this;
        }

        /** Sets {@link HyParViewConfig#shuffleLength}. */
        public Builder shuffleLength(int shuffleLength) {
            this.shuffleLength = shuffleLength;
            return this;
        }

        /** Sets {@link HyParViewConfig#shufflePeriod}. */
        public Builder shufflePeriod(Duration shufflePeriod) {
            this.shufflePeriod = shufflePeriod;
            return this;
        }

        /** Sets {@link HyParViewConfig#maxFailCount}. */
        public Builder maxFailCount(int maxFailCount) {
            this.maxFailCount = maxFailCount;
            return this;
        }

        /** Sets {@link HyParViewConfig#baseBackoff}. */
        public Builder baseBackoff(Duration baseBackoff) {
            this.baseBackoff = baseBackoff;
            return this;
        }

        /** Sets {@link HyParViewConfig#passiveMaxAge}. */
        public Builder passiveMaxAge(Duration passiveMaxAge) {
            this.passiveMaxAge = passiveMaxAge;
            return this;
        }

        /** Sets {@link HyParViewConfig#pendingTimeout}. */
        public Builder pendingTimeout(Duration pendingTimeout) {
            this.pendingTimeout = pendingTimeout;
            return this;
        }

        /** Sets {@link HyParViewConfig#rotatePeriod}. */
        public Builder rotatePeriod(Duration rotatePeriod) {
            this.rotatePeriod = rotatePeriod;
            return this;
        }

        /** Sets {@link HyParViewConfig#healPeriod}. */
        public Builder healPeriod(Duration healPeriod) {
            this.healPeriod = healPeriod;
            return this;
        }

        /** Sets {@link HyParViewConfig#optimize}. */
        public Builder optimize(Optimize optimize) {
            this.optimize = optimize;
            return this;
        }

        /**
         * Builds the configuration.
         *
         * @throws InvalidConfigurationException naming the property, its value and the fix
         */
        public HyParViewConfig build() {
            return new HyParViewConfig(
                    activeSize,
                    passiveSize,
                    arwl,
                    prwl,
                    shuffleLength,
                    shufflePeriod,
                    maxFailCount,
                    baseBackoff,
                    passiveMaxAge,
                    pendingTimeout,
                    rotatePeriod,
                    healPeriod,
                    optimize);
        }
    }
}
