package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.map.MapOptions;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The options of each map as far as this node knows them, for imports: they are not replicated.
 *
 * <p>Any thread may call it, and the options are in concurrent maps.
 */
public final class KnownMapOptions {

    private static final int MAX_MAPS = 10_000;

    /** The time to live with which each map was opened; zero if it was opened with different times. */
    private final Map<String, Duration> opened = new ConcurrentHashMap<>();

    /** The highest limit other than the default with which a map was opened. */
    private final Map<String, Integer> limits = new ConcurrentHashMap<>();

    private volatile Function<String, MapOptions> configured = map -> MapOptions.DEFAULT;

    /** Sets the options of maps that have not been opened with their own. */
    public void configure(Function<String, MapOptions> options) {
        configured = options;
    }

    void onOpened(String map, MapOptions options) {
        Duration timeToLive = options.timeToLive();
        if (timeToLive != null && (opened.size() < MAX_MAPS || opened.containsKey(map))) {
            opened.merge(map, timeToLive, (one, other) -> one.equals(other) ? one : Duration.ZERO);
        }
        if (limit(options) != Integer.MAX_VALUE && (limits.size() < MAX_MAPS || limits.containsKey(map))) {
            limits.merge(map, options.maxEntries(), Math::max);
        }
    }

    int maxEntries(String map) {
        return limits.getOrDefault(map, limit(configured.apply(map)));
    }

    /** The default does not count: code that has not run here may set a higher limit. */
    private static int limit(MapOptions options) {
        return options.maxEntries() == MapOptions.DEFAULT.maxEntries() ? Integer.MAX_VALUE : options.maxEntries();
    }

    /** When a value that is put now expires; 0 for never. Throws {@link IllegalArgumentException} if in doubt. */
    long expiresAt(String map, long now) {
        Duration timeToLive = opened.containsKey(map)
                ? opened.get(map)
                : configured.apply(map).timeToLive();
        if (timeToLive == null ? opened.size() >= MAX_MAPS : timeToLive.isZero()) {
            throw new IllegalArgumentException(
                    "This node cannot tell which time to live its map has; add \"expiresAt\"");
        }
        return timeToLive == null ? 0 : now + timeToLive.toMillis();
    }
}
