package io.barrel.p2p.replica;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import java.time.Duration;

/**
 * Parameters of anti-entropy (docs/reference/configuration.md). Created by {@link #builder()}.
 *
 * @param antiEntropyPeriod time between two comparisons with a random neighbour, ± 25 %; 1 s to 1 h
 * @param maxClockSkew how far a timestamp of another node may be ahead of the clock here; 1 s to 1 h
 * @param tombstoneRetention how long the tombstone of a removed key or a finished reminder is kept, unless there are
 *     too many; 1 min to 365 days. A node that was down for longer copies maps and reminders afresh
 */
public record ReplicaConfig(Duration antiEntropyPeriod, Duration maxClockSkew, Duration tombstoneRetention) {

    /** The defaults that docs/reference/configuration.md lists. */
    public static final ReplicaConfig DEFAULT =
            new ReplicaConfig(Duration.ofSeconds(30), Duration.ofMinutes(1), Duration.ofDays(10));

    /**
     * Checks the bounds.
     *
     * @throws InvalidConfigurationException naming the property, its value and the range
     */
    public ReplicaConfig {
        ConfigChecks.range(
                "replica.anti-entropy-period", antiEntropyPeriod, Duration.ofSeconds(1), Duration.ofHours(1));
        ConfigChecks.range("replica.max-clock-skew", maxClockSkew, Duration.ofSeconds(1), Duration.ofHours(1));
        ConfigChecks.range(
                "replica.tombstone-retention", tombstoneRetention, Duration.ofMinutes(1), Duration.ofDays(365));
    }

    /** A builder that starts from the {@linkplain #DEFAULT defaults}. */
    public static Builder builder() {
        return new Builder();
    }

    /** Builds a {@link ReplicaConfig}. Not thread-safe. */
    public static final class Builder {

        private Duration antiEntropyPeriod = DEFAULT.antiEntropyPeriod;
        private Duration maxClockSkew = DEFAULT.maxClockSkew;
        private Duration tombstoneRetention = DEFAULT.tombstoneRetention;

        private Builder() {}

        /** Sets {@link ReplicaConfig#antiEntropyPeriod}. */
        public Builder antiEntropyPeriod(Duration antiEntropyPeriod) {
            this.antiEntropyPeriod = antiEntropyPeriod;
            return this;
        }

        /** Sets {@link ReplicaConfig#maxClockSkew}. */
        public Builder maxClockSkew(Duration maxClockSkew) {
            this.maxClockSkew = maxClockSkew;
            return this;
        }

        /** Sets {@link ReplicaConfig#tombstoneRetention}. */
        public Builder tombstoneRetention(Duration tombstoneRetention) {
            this.tombstoneRetention = tombstoneRetention;
            return this;
        }

        /**
         * Builds the configuration.
         *
         * @throws InvalidConfigurationException naming the property, its value and the fix
         */
        public ReplicaConfig build() {
            return new ReplicaConfig(antiEntropyPeriod, maxClockSkew, tombstoneRetention);
        }
    }
}
