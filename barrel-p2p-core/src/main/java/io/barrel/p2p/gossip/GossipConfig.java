package io.barrel.p2p.gossip;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import java.time.Duration;

/**
 * Parameters of Plumtree (docs/reference/configuration.md). Created by {@link #builder()}.
 *
 * @param maxBroadcast the largest payload, in bytes, 1 to 1 MiB
 * @param announceDelay how long an announcement may wait for others, 1 ms to 1 s
 * @param graftTimeout how long to wait for an announced broadcast before it is asked for, 10 ms to 10 s
 * @param nextGraftTimeout how long to wait then before the next node that announced it is asked, 10 ms to 10 s
 * @param optimizationThreshold by how many hops a lazy path must be shorter to replace an eager one, 1 to 32
 * @param cacheAge how long a broadcast is kept for nodes that ask for it, 1 s to 10 min
 * @param cacheBytes how many bytes of broadcasts are kept, at least {@code maxBroadcast}
 * @param queueLength broadcasts that may be queued for one subscriber, 1 to 65,536. All queues together are
 *     bounded by their share of the heap
 * @param queueBytes bytes that may be queued for one subscriber, at least {@code maxBroadcast}
 * @param listenerThreads listeners that may run, and block, at once, 1 to 10,000
 */
public record GossipConfig(
        int maxBroadcast,
        Duration announceDelay,
        Duration graftTimeout,
        Duration nextGraftTimeout,
        int optimizationThreshold,
        Duration cacheAge,
        long cacheBytes,
        int queueLength,
        long queueBytes,
        int listenerThreads) {

    /** The defaults that docs/reference/configuration.md lists. */
    public static final GossipConfig DEFAULT = new GossipConfig(
            1 << 20,
            Duration.ofMillis(50),
            Duration.ofMillis(500),
            Duration.ofMillis(250),
            4,
            Duration.ofSeconds(60),
            32 << 20,
            65_536,
            16 << 20,
            64);

    /**
     * Checks the bounds.
     *
     * @throws InvalidConfigurationException naming the property, its value and the range
     */
    public GossipConfig {
        ConfigChecks.range("gossip.max-broadcast", maxBroadcast, 1, 1 << 20);
        ConfigChecks.range("gossip.announce-delay", announceDelay, Duration.ofMillis(1), Duration.ofSeconds(1));
        ConfigChecks.range("gossip.graft-timeout", graftTimeout, Duration.ofMillis(10), Duration.ofSeconds(10));
        ConfigChecks.range(
                "gossip.next-graft-timeout", nextGraftTimeout, Duration.ofMillis(10), Duration.ofSeconds(10));
        ConfigChecks.range("gossip.optimization-threshold", optimizationThreshold, 1, 32);
        ConfigChecks.range("gossip.cache-age", cacheAge, Duration.ofSeconds(1), Duration.ofMinutes(10));
        ConfigChecks.range("gossip.cache-bytes", cacheBytes, maxBroadcast, 1L << 30);
        ConfigChecks.range("gossip.queue-length", queueLength, 1, 65_536);
        ConfigChecks.range("gossip.queue-bytes", queueBytes, maxBroadcast, 1L << 30);
        ConfigChecks.range("gossip.listener-threads", listenerThreads, 1, 10_000);
    }

    /** A builder that starts from the {@linkplain #DEFAULT defaults}. */
    public static Builder builder() {
        return new Builder();
    }

    /** A copy whose {@code cacheBytes} is at most {@code most}, but never less than {@code maxBroadcast}. */
    public GossipConfig withinBytes(long most) {
        return new GossipConfig(
                maxBroadcast,
                announceDelay,
                graftTimeout,
                nextGraftTimeout,
                optimizationThreshold,
                cacheAge,
                Math.max(maxBroadcast, Math.min(cacheBytes, most)),
                queueLength,
                queueBytes,
                listenerThreads);
    }

    /**
     * Checks the size of a payload.
     *
     * @throws IllegalArgumentException if it is larger than {@code maxBroadcast}
     */
    public void requireSize(int bytes) {
        if (bytes > maxBroadcast) {
            throw new IllegalArgumentException("a broadcast has at most " + maxBroadcast + " bytes, this one has "
                    + bytes + ": send larger content another way and broadcast where to get it");
        }
    }

    /** Builds a {@link GossipConfig}. Not thread-safe. */
    public static final class Builder {

        private int maxBroadcast = DEFAULT.maxBroadcast;
        private Duration announceDelay = DEFAULT.announceDelay;
        private Duration graftTimeout = DEFAULT.graftTimeout;
        private Duration nextGraftTimeout = DEFAULT.nextGraftTimeout;
        private int optimizationThreshold = DEFAULT.optimizationThreshold;
        private Duration cacheAge = DEFAULT.cacheAge;
        private long cacheBytes = DEFAULT.cacheBytes;
        private int queueLength = DEFAULT.queueLength;
        private long queueBytes = DEFAULT.queueBytes;
        private int listenerThreads = DEFAULT.listenerThreads;

        private Builder() {}

        /** Sets {@link GossipConfig#maxBroadcast}. */
        public Builder maxBroadcast(int maxBroadcast) {
            this.maxBroadcast = maxBroadcast;
            return this;
        }

        /** Sets {@link GossipConfig#announceDelay}. */
        public Builder announceDelay(Duration announceDelay) {
            this.announceDelay = announceDelay;
            return this;
        }

        /** Sets {@link GossipConfig#graftTimeout}. */
        public Builder graftTimeout(Duration graftTimeout) {
            this.graftTimeout = graftTimeout;
            return this;
        }

        /** Sets {@link GossipConfig#nextGraftTimeout}. */
        public Builder nextGraftTimeout(Duration nextGraftTimeout) {
            this.nextGraftTimeout = nextGraftTimeout;
            return this;
        }

        /** Sets {@link GossipConfig#optimizationThreshold}. */
        public Builder optimizationThreshold(int optimizationThreshold) {
            this.optimizationThreshold = optimizationThreshold;
            return this;
        }

        /** Sets {@link GossipConfig#cacheAge}. */
        public Builder cacheAge(Duration cacheAge) {
            this.cacheAge = cacheAge;
            return this;
        }

        /** Sets {@link GossipConfig#cacheBytes}. */
        public Builder cacheBytes(long cacheBytes) {
            this.cacheBytes = cacheBytes;
            return this;
        }

        /** Sets {@link GossipConfig#queueLength}. */
        public Builder queueLength(int queueLength) {
            this.queueLength = queueLength;
            return this;
        }

        /** Sets {@link GossipConfig#queueBytes}. */
        public Builder queueBytes(long queueBytes) {
            this.queueBytes = queueBytes;
            return this;
        }

        /** Sets {@link GossipConfig#listenerThreads}. */
        public Builder listenerThreads(int listenerThreads) {
            this.listenerThreads = listenerThreads;
            return this;
        }

        /**
         * Builds the configuration.
         *
         * @throws InvalidConfigurationException naming the property, its value and the fix
         */
        public GossipConfig build() {
            return new GossipConfig(
                    maxBroadcast,
                    announceDelay,
                    graftTimeout,
                    nextGraftTimeout,
                    optimizationThreshold,
                    cacheAge,
                    cacheBytes,
                    queueLength,
                    queueBytes,
                    listenerThreads);
        }
    }
}
