package io.barrel.p2p.roster;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import java.time.Duration;

/**
 * Parameters of the member list (docs/reference/configuration.md). Created by {@link #builder()}.
 *
 * @param suspicionTimeout how long a suspicion with one accuser stays open, 100 ms to 5 min
 * @param suspicionMin how long one with three or more accusers stays open, at most {@code suspicionTimeout}
 * @param probePeriod time between two probes of a random member without a link, 1 s to 1 h
 * @param deadRetention how long a member that is dead or left stays in the member list, 1 min to 30 days. Only the
 *     latest 10,000 that are dead and 32 that left stay for more than some minutes
 */
public record RosterConfig(
        Duration suspicionTimeout, Duration suspicionMin, Duration probePeriod, Duration deadRetention) {

    /** The defaults that docs/reference/configuration.md lists. */
    public static final RosterConfig DEFAULT = new RosterConfig(
            Duration.ofSeconds(5), Duration.ofSeconds(2), Duration.ofSeconds(10), Duration.ofHours(24));

    /**
     * Checks the bounds.
     *
     * @throws InvalidConfigurationException naming the property, its value and the range
     */
    public RosterConfig {
        ConfigChecks.range("roster.suspicion-timeout", suspicionTimeout, Duration.ofMillis(100), Duration.ofMinutes(5));
        ConfigChecks.range("roster.suspicion-min", suspicionMin, Duration.ofMillis(100), suspicionTimeout);
        ConfigChecks.range("roster.probe-period", probePeriod, Duration.ofSeconds(1), Duration.ofHours(1));
        ConfigChecks.range("roster.dead-retention", deadRetention, Duration.ofMinutes(1), Duration.ofDays(30));
    }

    /** A builder that starts from the {@linkplain #DEFAULT defaults}. */
    public static Builder builder() {
        return new Builder();
    }

    /** Builds a {@link RosterConfig}. Not thread-safe. */
    public static final class Builder {

        private Duration suspicionTimeout = DEFAULT.suspicionTimeout;
        private Duration suspicionMin = DEFAULT.suspicionMin;
        private Duration probePeriod = DEFAULT.probePeriod;
        private Duration deadRetention = DEFAULT.deadRetention;

        private Builder() {}

        /** Sets {@link RosterConfig#suspicionTimeout}. */
        public Builder suspicionTimeout(Duration suspicionTimeout) {
            this.suspicionTimeout = suspicionTimeout;
            return this;
        }

        /** Sets {@link RosterConfig#suspicionMin}. */
        public Builder suspicionMin(Duration suspicionMin) {
            this.suspicionMin = suspicionMin;
            return this;
        }

        /** Sets {@link RosterConfig#probePeriod}. */
        public Builder probePeriod(Duration probePeriod) {
            this.probePeriod = probePeriod;
            return this;
        }

        /** Sets {@link RosterConfig#deadRetention}. */
        public Builder deadRetention(Duration deadRetention) {
            this.deadRetention = deadRetention;
            return this;
        }

        /**
         * Builds the configuration.
         *
         * @throws InvalidConfigurationException naming the property, its value and the fix
         */
        public RosterConfig build() {
            return new RosterConfig(suspicionTimeout, suspicionMin, probePeriod, deadRetention);
        }
    }
}
