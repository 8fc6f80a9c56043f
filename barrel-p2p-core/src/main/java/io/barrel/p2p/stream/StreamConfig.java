package io.barrel.p2p.stream;

import io.barrel.p2p.internal.base.error.ConfigChecks;
import io.barrel.p2p.replica.PartConfig;
import java.time.Duration;

/** Parameters of the streams of a node. Immutable; created by {@link #builder()}. */
public final class StreamConfig implements PartConfig {

    /** The defaults. */
    public static final StreamConfig DEFAULT = builder().build();

    private final int handlerThreads;
    private final Duration idleTimeout;

    private StreamConfig(Builder from) {
        this.handlerThreads = from.handlerThreads;
        this.idleTimeout = from.idleTimeout;
    }

    /** Starts with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /** How many handlers of streams may run, and block, at once. Streams beyond that wait for a thread. */
    public int handlerThreads() {
        return handlerThreads;
    }

    /** How long a stream may be idle before it ends. */
    public Duration idleTimeout() {
        return idleTimeout;
    }

    /** Builds a {@link StreamConfig}. Not thread-safe. */
    public static final class Builder {

        private int handlerThreads = 64;
        private Duration idleTimeout = Duration.ofMinutes(5);

        private Builder() {}

        /** Sets {@link StreamConfig#handlerThreads}, 1 to 10,000; 64 if not set. */
        public Builder handlerThreads(int handlerThreads) {
            this.handlerThreads = handlerThreads;
            return this;
        }

        /** Sets {@link StreamConfig#idleTimeout}, 1 s to 30 days; 5 min if not set. */
        public Builder idleTimeout(Duration idleTimeout) {
            this.idleTimeout = idleTimeout;
            return this;
        }

        /**
         * Creates the configuration.
         *
         * @throws io.barrel.p2p.error.InvalidConfigurationException naming the property, its value and the range
         */
        public StreamConfig build() {
            ConfigChecks.range("stream.handler-threads", handlerThreads, 1, 10_000);
            ConfigChecks.range("stream.idle-timeout", idleTimeout, Duration.ofSeconds(1), Duration.ofDays(30));
            return new StreamConfig(this);
        }
    }
}
