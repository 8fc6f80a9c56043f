package io.barrel.p2p.transport;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.base.error.DurationText;
import io.barrel.p2p.internal.io.link.LinkTable;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * How soon a silent peer counts as lost. Created by {@link #builder()}.
 *
 * @param idleTimeout silence after which a watched link is lost; a keep-alive is sent after each quarter of it in which
 *     nothing was received; at least 100 ms
 * @param redialBound how long a redial may take; null for five round-trip times, at least 500 ms and at most 3 s
 * @param channelIdleTimeout silence after which an unwatched link ends
 */
public record LinkConfig(Duration idleTimeout, @Nullable Duration redialBound, Duration channelIdleTimeout) {

    /** 1.5 s, automatic, 30 s: the loss of a killed or frozen neighbour is noticed after about 2 s. */
    public static final LinkConfig DEFAULT = new LinkConfig(Duration.ofMillis(1500), null, Duration.ofSeconds(30));

    private static final long MIN_REDIAL_BOUND = 500;
    private static final int RTTS_PER_REDIAL = 5;

    /**
     * Checks the bounds.
     *
     * @throws InvalidConfigurationException if a duration is out of range
     */
    public LinkConfig {
        if (idleTimeout.toMillis() < 100) {
            throw new InvalidConfigurationException("link.idle-timeout", idleTimeout, "must be at least 100ms");
        }
        if (redialBound != null && redialBound.toMillis() < 100) {
            throw new InvalidConfigurationException("link.redial-bound", redialBound, "must be at least 100ms");
        }
        if (channelIdleTimeout.compareTo(idleTimeout) < 0) {
            throw new InvalidConfigurationException(
                    "link.channel-idle-timeout",
                    channelIdleTimeout,
                    "must not be shorter than link.idle-timeout=" + DurationText.of(idleTimeout));
        }
    }

    /**
     * How long the redial of a link with that round-trip time may take, in milliseconds.
     *
     * @hidden
     */
    @InternalApi
    public long redialBoundMillis(long rttNanos) {
        if (redialBound != null) {
            return redialBound.toMillis();
        }
        // A link that was busy or new when it was measured may report seconds.
        long bound = RTTS_PER_REDIAL * TimeUnit.NANOSECONDS.toMillis(rttNanos);
        return Math.max(MIN_REDIAL_BOUND, Math.min(LinkTable.DIAL_TIMEOUT_MILLIS, bound));
    }

    /** A builder that starts from the {@linkplain #DEFAULT defaults}. */
    public static Builder builder() {
        return new Builder();
    }

    /** Builds a {@link LinkConfig}. Not thread-safe. */
    public static final class Builder {

        private Duration idleTimeout = DEFAULT.idleTimeout;
        private @Nullable Duration redialBound = DEFAULT.redialBound;
        private Duration channelIdleTimeout = DEFAULT.channelIdleTimeout;

        private Builder() {}

        /** Sets {@link LinkConfig#idleTimeout}. */
        public Builder idleTimeout(Duration idleTimeout) {
            this.idleTimeout = idleTimeout;
            return this;
        }

        /** Sets {@link LinkConfig#redialBound}. */
        public Builder redialBound(@Nullable Duration redialBound) {
            this.redialBound = redialBound;
            return this;
        }

        /** Sets {@link LinkConfig#channelIdleTimeout}. */
        public Builder channelIdleTimeout(Duration channelIdleTimeout) {
            this.channelIdleTimeout = channelIdleTimeout;
            return this;
        }

        /**
         * Creates the configuration.
         *
         * @throws InvalidConfigurationException naming the property, its value and the fix
         */
        public LinkConfig build() {
            return new LinkConfig(idleTimeout, redialBound, channelIdleTimeout);
        }
    }
}
