package io.barrel.p2p.map;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Options for the writes of a node to a map. Immutable; created by {@link #builder()}. */
public final class MapOptions {

    /** 100,000 keys, and values that do not expire. */
    public static final MapOptions DEFAULT = builder().build();

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public static final Duration MIN_TTL = Duration.ofMillis(1);
    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public static final Duration MAX_TTL = Duration.ofDays(3_650);

    private final int maxEntries;
    private final @Nullable Duration timeToLive;

    private MapOptions(Builder from) {
        this.maxEntries = from.maxEntries;
        this.timeToLive = from.timeToLive;
    }

    /** Starts with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /** If the map has this many keys, this node adds no new one. It still accepts those that other nodes add. */
    public int maxEntries() {
        return maxEntries;
    }

    /** How long a value lasts if it is written without a duration; null if it does not expire. */
    public @Nullable Duration timeToLive() {
        return timeToLive;
    }

    /** Builds {@link MapOptions}. Not thread-safe. */
    public static final class Builder {

        private int maxEntries = 100_000;
        private @Nullable Duration timeToLive;

        private Builder() {}

        /** Sets {@link MapOptions#maxEntries}, 1 to {@link ReplicatedMaps#MAX_ENTRIES}; 100,000 if not set. */
        public Builder maxEntries(int maxEntries) {
            this.maxEntries = maxEntries;
            return this;
        }

        /** Sets {@link MapOptions#timeToLive}, 1 ms to 3,650 days; values do not expire if it is null or not set. */
        public Builder timeToLive(@Nullable Duration timeToLive) {
            this.timeToLive = timeToLive;
            return this;
        }

        /**
         * Creates the options.
         *
         * @throws io.barrel.p2p.error.InvalidConfigurationException naming the option, its value and the range
         */
        public MapOptions build() {
            ConfigChecks.range("max-entries", maxEntries, 1, ReplicatedMaps.MAX_ENTRIES);
            if (timeToLive != null) {
                ConfigChecks.range("time-to-live", timeToLive, MIN_TTL, MAX_TTL);
            }
            return new MapOptions(this);
        }
    }
}
