package io.barrel.p2p.shard;

import io.barrel.p2p.internal.state.claim.ClaimOptions;
import java.time.Duration;

/** How a node takes part in a shard group. Immutable; created by {@link #builder()}. */
public final class ShardOptions {

    private static final Duration MAX_RELEASE_TIMEOUT = Duration.ofMinutes(5);

    /** 256 partitions, and 10 s to release one that moves. */
    public static final ShardOptions DEFAULT = builder().build();

    /** The largest number of partitions in a group. */
    public static final int MAX_PARTITIONS = ClaimOptions.MAX_SEATS;

    /** The largest value of {@link #acquireThreads} and {@link #releaseThreads}. */
    public static final int MAX_THREADS = 256;

    private final int partitions;
    private final Duration releaseTimeout;
    private final int acquireThreads;
    private final int releaseThreads;

    private ShardOptions(Builder from) {
        this.partitions = from.partitions;
        this.releaseTimeout = from.releaseTimeout;
        this.acquireThreads = from.acquireThreads;
        this.releaseThreads = from.releaseThreads;
    }

    /** Starts with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * How many partitions the group has. It should be many times the number of nodes, so that they are divided evenly.
     */
    public int partitions() {
        return partitions;
    }

    /**
     * How long one call of {@link ShardListener#releasing} may take. The time that a call waits for a thread does not
     * count. With zero, the partition is handed over as soon as the call begins.
     */
    public Duration releaseTimeout() {
        return releaseTimeout;
    }

    /** How many calls of {@link ShardListener#acquired} may run, and block, at once. */
    public int acquireThreads() {
        return acquireThreads;
    }

    /**
     * How many calls of {@link ShardListener#releasing} may run, and block, at once; as many of
     * {@link ShardListener#lost}. Lower it if they queue for a lock or connection: that counts against the
     * {@link #releaseTimeout}.
     */
    public int releaseThreads() {
        return releaseThreads;
    }

    /** Builds {@link ShardOptions}. Not thread-safe. */
    public static final class Builder {

        private int partitions = 256;
        private Duration releaseTimeout = Duration.ofSeconds(10);
        private int acquireThreads = 8;
        private int releaseThreads = 64;

        private Builder() {}

        /** Sets {@link ShardOptions#partitions}, 1 to {@value #MAX_PARTITIONS}; 256 if not set. */
        public Builder partitions(int partitions) {
            this.partitions = partitions;
            return this;
        }

        /** Sets {@link ShardOptions#releaseTimeout}, 0 to 5 min; 10 s if not set. */
        public Builder releaseTimeout(Duration releaseTimeout) {
            this.releaseTimeout = releaseTimeout;
            return this;
        }

        /** Sets {@link ShardOptions#acquireThreads}, 1 to {@value #MAX_THREADS}; 8 if not set. */
        public Builder acquireThreads(int acquireThreads) {
            this.acquireThreads = acquireThreads;
            return this;
        }

        /**
         * Sets {@link ShardOptions#releaseThreads}, 1 to {@value #MAX_THREADS}; 64 if not set, so that 256 partitions
         * which take 4 s each are released within a stop timeout of 20 s.
         */
        public Builder releaseThreads(int releaseThreads) {
            this.releaseThreads = releaseThreads;
            return this;
        }

        /**
         * Creates the options.
         *
         * @throws IllegalArgumentException if a value is out of bounds; the message says which
         */
        public ShardOptions build() {
            if (partitions < 1 || partitions > MAX_PARTITIONS) {
                throw new IllegalArgumentException(
                        "A group must have 1 to " + MAX_PARTITIONS + " partitions, not " + partitions);
            }
            if (releaseTimeout.isNegative() || releaseTimeout.compareTo(MAX_RELEASE_TIMEOUT) > 0) {
                throw new IllegalArgumentException("releaseTimeout must be from 0 to 5 min, found " + releaseTimeout);
            }
            checkThreads("acquireThreads", acquireThreads);
            checkThreads("releaseThreads", releaseThreads);
            return new ShardOptions(this);
        }

        private static void checkThreads(String name, int threads) {
            if (threads < 1 || threads > MAX_THREADS) {
                throw new IllegalArgumentException(name + " must be from 1 to " + MAX_THREADS + ", found " + threads);
            }
        }
    }
}
