package io.barrel.p2p.engine;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.replica.PartConfig;
import java.time.Duration;

/**
 * What ends the wait of a starting node that knows of another node with possibly newer data, if no member in service
 * answers (docs/reference/nodes.md). Immutable; created by {@link #builder()}.
 *
 * @since 0.1.0+10
 */
public final class StartConfig implements PartConfig {

    /** The defaults, which docs/reference/configuration.md lists. */
    public static final StartConfig DEFAULT = builder().build();

    private final Duration bootstrapTimeout;
    private final boolean forceStart;

    private StartConfig(Builder from) {
        this.bootstrapTimeout = from.bootstrapTimeout;
        this.forceStart = from.forceStart;
    }

    /** Starts with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /** How long the node waits for recorded members and silent seed nodes; at least 1 s. */
    public Duration bootstrapTimeout() {
        return bootstrapTimeout;
    }

    /** Whether the node starts with the data that it has. Meanwhile it reports the problem {@code force_start}. */
    public boolean forceStart() {
        return forceStart;
    }

    /** Builds a {@link StartConfig}. Not thread-safe. */
    public static final class Builder {

        private Duration bootstrapTimeout = Duration.ofMinutes(6);
        private boolean forceStart;

        private Builder() {}

        /** Sets {@link StartConfig#bootstrapTimeout}; 6 min if not set. */
        public Builder bootstrapTimeout(Duration bootstrapTimeout) {
            this.bootstrapTimeout = bootstrapTimeout;
            return this;
        }

        /** Sets {@link StartConfig#forceStart}; false if not set. */
        public Builder forceStart(boolean forceStart) {
            this.forceStart = forceStart;
            return this;
        }

        /**
         * Creates the configuration.
         *
         * @throws InvalidConfigurationException if the timeout is below 1 s
         */
        public StartConfig build() {
            if (bootstrapTimeout.compareTo(Duration.ofSeconds(1)) < 0) {
                throw new InvalidConfigurationException(
                        "health.bootstrap-timeout", bootstrapTimeout, "must be at least 1s");
            }
            return new StartConfig(this);
        }
    }
}
