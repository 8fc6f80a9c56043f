package io.barrel.p2p.engine;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import java.time.Duration;

/**
 * When unused links are closed (docs/reference/configuration.md). Created by {@link #builder()}.
 *
 * @param sweepPeriod how often to look for them, 100 ms to 1 h
 * @param minAge how old a link must be to be closed, 0 to 1 day
 */
public record ChannelGcConfig(Duration sweepPeriod, Duration minAge) {

    /** The defaults that docs/reference/configuration.md lists. */
    public static final ChannelGcConfig DEFAULT = new ChannelGcConfig(Duration.ofSeconds(60), Duration.ofMinutes(5));

    /**
     * Checks the bounds.
     *
     * @throws InvalidConfigurationException naming the property, its value and the range
     */
    public ChannelGcConfig {
        ConfigChecks.range("channel-gc.sweep-period", sweepPeriod, Duration.ofMillis(100), Duration.ofHours(1));
        ConfigChecks.range("channel-gc.min-age", minAge, Duration.ZERO, Duration.ofDays(1));
    }

    /** A builder that starts from the {@linkplain #DEFAULT defaults}. */
    public static Builder builder() {
        return new Builder();
    }

    /** Builds a {@link ChannelGcConfig}. Not thread-safe. */
    public static final class Builder {

        private Duration sweepPeriod = DEFAULT.sweepPeriod;
        private Duration minAge = DEFAULT.minAge;

        private Builder() {}

        /** Sets {@link ChannelGcConfig#sweepPeriod}. */
        public Builder sweepPeriod(Duration sweepPeriod) {
            this.sweepPeriod = sweepPeriod;
            return this;
        }

        /** Sets {@link ChannelGcConfig#minAge}. */
        public Builder minAge(Duration minAge) {
            this.minAge = minAge;
            return this;
        }

        /**
         * Builds the configuration.
         *
         * @throws InvalidConfigurationException naming the property, its value and the fix
         */
        public ChannelGcConfig build() {
            return new ChannelGcConfig(sweepPeriod, minAge);
        }
    }
}
