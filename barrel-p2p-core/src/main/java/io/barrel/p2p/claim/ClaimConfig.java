package io.barrel.p2p.claim;

import io.barrel.p2p.internal.base.error.ConfigChecks;
import io.barrel.p2p.replica.PartConfig;
import java.time.Duration;

/**
 * Parameters of elections, shards and schedules (docs/reference/configuration.md). Immutable; created by
 * {@link #builder()}.
 */
public final class ClaimConfig implements PartConfig {

    /** The defaults, which docs/reference/configuration.md lists. */
    public static final ClaimConfig DEFAULT = builder().build();

    private final Duration arrivalTimeout;
    private final PartitionPolicy duringPartition;

    private ClaimConfig(Builder from) {
        this.arrivalTimeout = from.arrivalTimeout;
        this.duringPartition = from.duringPartition;
    }

    /** Starts with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * How long a node that finds no other node waits before it becomes a leader or owns partitions, and before it
     * relies on its own maps and reminders; 0 to 10 min.
     */
    public Duration arrivalTimeout() {
        return arrivalTimeout;
    }

    /**
     * Which nodes work during a network partition.
     *
     * @since 0.1.0+10
     */
    public PartitionPolicy duringPartition() {
        return duringPartition;
    }

    /** Builds a {@link ClaimConfig}. Not thread-safe. */
    public static final class Builder {

        private Duration arrivalTimeout = Duration.ofSeconds(20);
        private PartitionPolicy duringPartition = PartitionPolicy.CONSISTENCY;

        private Builder() {}

        /** Sets {@link ClaimConfig#arrivalTimeout}; 20 s if not set. */
        public Builder arrivalTimeout(Duration arrivalTimeout) {
            this.arrivalTimeout = arrivalTimeout;
            return this;
        }

        /**
         * Sets {@link ClaimConfig#duringPartition}; {@link PartitionPolicy#CONSISTENCY} if not set.
         *
         * @since 0.1.0+10
         */
        public Builder duringPartition(PartitionPolicy duringPartition) {
            this.duringPartition = duringPartition;
            return this;
        }

        /**
         * Creates the configuration.
         *
         * @throws io.barrel.p2p.error.InvalidConfigurationException naming the property, its value and the range
         */
        public ClaimConfig build() {
            ConfigChecks.range("claim.arrival-timeout", arrivalTimeout, Duration.ZERO, Duration.ofMinutes(10));
            return new ClaimConfig(this);
        }
    }
}
