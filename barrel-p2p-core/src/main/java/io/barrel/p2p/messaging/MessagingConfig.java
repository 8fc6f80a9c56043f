package io.barrel.p2p.messaging;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import java.time.Duration;

/**
 * Parameters of messaging (docs/reference/configuration.md). Created by {@link #builder()}.
 *
 * @param sendTimeout how long a one-way message may take to arrive, 100 ms to 10 min
 * @param queueBytes bytes of messages to one address of one node that may be queued here, 1 MiB to 1 GiB; requests may
 *     be queued beyond it
 * @param queueLength messages to one address of one node that may be queued here or wait for their replies, 1 to
 *     1,000,000
 * @param handlerThreads handlers that may run, and block, at once, 1 to 10,000
 */
public record MessagingConfig(Duration sendTimeout, long queueBytes, int queueLength, int handlerThreads) {

    /** The defaults that docs/reference/configuration.md lists. */
    public static final MessagingConfig DEFAULT = new MessagingConfig(Duration.ofSeconds(10), 16 << 20, 16_384, 64);

    /**
     * Checks the bounds.
     *
     * @throws InvalidConfigurationException naming the property, its value and the range
     */
    public MessagingConfig {
        ConfigChecks.range("messaging.send-timeout", sendTimeout, Duration.ofMillis(100), Messaging.MAX_TIMEOUT);
        ConfigChecks.range("messaging.queue-bytes", queueBytes, 1 << 20, 1L << 30);
        ConfigChecks.range("messaging.queue-length", queueLength, 1, 1_000_000);
        ConfigChecks.range("messaging.handler-threads", handlerThreads, 1, 10_000);
    }

    /** A builder that starts from the {@linkplain #DEFAULT defaults}. */
    public static Builder builder() {
        return new Builder();
    }

    /** Builds a {@link MessagingConfig}. Not thread-safe. */
    public static final class Builder {

        private Duration sendTimeout = DEFAULT.sendTimeout;
        private long queueBytes = DEFAULT.queueBytes;
        private int queueLength = DEFAULT.queueLength;
        private int handlerThreads = DEFAULT.handlerThreads;

        private Builder() {}

        /** Sets {@link MessagingConfig#sendTimeout}. */
        public Builder sendTimeout(Duration sendTimeout) {
            this.sendTimeout = sendTimeout;
            return this;
        }

        /** Sets {@link MessagingConfig#queueBytes}. */
        public Builder queueBytes(long queueBytes) {
            this.queueBytes = queueBytes;
            return this;
        }

        /** Sets {@link MessagingConfig#queueLength}. */
        public Builder queueLength(int queueLength) {
            this.queueLength = queueLength;
            return this;
        }

        /** Sets {@link MessagingConfig#handlerThreads}. */
        public Builder handlerThreads(int handlerThreads) {
            this.handlerThreads = handlerThreads;
            return this;
        }

        /**
         * Builds the configuration.
         *
         * @throws InvalidConfigurationException naming the property, its value and the fix
         */
        public MessagingConfig build() {
            return new MessagingConfig(sendTimeout, queueBytes, queueLength, handlerThreads);
        }
    }
}
