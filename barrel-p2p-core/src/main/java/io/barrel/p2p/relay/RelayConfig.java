package io.barrel.p2p.relay;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import java.time.Duration;

/**
 * Bounds of relaying (docs/reference/configuration.md). Created by {@link #builder()}.
 *
 * @param maxInFlight how many requests of other nodes for routes this node handles at once, and how many of its own it
 *     makes; 1 to 65,536
 * @param cacheSweepPeriod how long a route is remembered, and how often a direct connection is retried, 100 ms to 1 h
 * @param castMaxInFlight relayed one-way messages in flight to one node, 1 to 65,536
 */
public record RelayConfig(int maxInFlight, Duration cacheSweepPeriod, int castMaxInFlight) {

    /** The defaults that docs/reference/configuration.md lists. */
    public static final RelayConfig DEFAULT = new RelayConfig(256, Duration.ofSeconds(60), 32);

    private static final int MAX_IN_FLIGHT_LIMIT = 65_536;

    /**
     * Checks the bounds.
     *
     * @throws InvalidConfigurationException naming the property, its value and the range
     */
    public RelayConfig {
        ConfigChecks.range("router.max-in-flight", maxInFlight, 1, MAX_IN_FLIGHT_LIMIT);
        ConfigChecks.range("router.cache-sweep-period", cacheSweepPeriod, Duration.ofMillis(100), Duration.ofHours(1));
        ConfigChecks.range("proxy.cast-max-in-flight", castMaxInFlight, 1, MAX_IN_FLIGHT_LIMIT);
    }

    /** A builder that starts from the {@linkplain #DEFAULT defaults}. */
    public static Builder builder() {
        return new Builder();
    }

    /** Builds a {@link RelayConfig}. Not thread-safe. */
    public static final class Builder {

        private int maxInFlight = DEFAULT.maxInFlight;
        private Duration cacheSweepPeriod = DEFAULT.cacheSweepPeriod;
        private int castMaxInFlight = DEFAULT.castMaxInFlight;

        private Builder() {}

        /** Sets {@link RelayConfig#maxInFlight}. */
        public Builder maxInFlight(int maxInFlight) {
            this.maxInFlight = maxInFlight;
            return this;
        }

        /** Sets {@link RelayConfig#cacheSweepPeriod}. */
        public Builder cacheSweepPeriod(Duration cacheSweepPeriod) {
            this.cacheSweepPeriod = cacheSweepPeriod;
            return this;
        }

        /** Sets {@link RelayConfig#castMaxInFlight}. */
        public Builder castMaxInFlight(int castMaxInFlight) {
            this.castMaxInFlight = castMaxInFlight;
            return this;
        }

        /**
         * Builds the configuration.
         *
         * @throws InvalidConfigurationException naming the property, its value and the fix
         */
        public RelayConfig build() {
            return new RelayConfig(maxInFlight, cacheSweepPeriod, castMaxInFlight);
        }
    }
}
