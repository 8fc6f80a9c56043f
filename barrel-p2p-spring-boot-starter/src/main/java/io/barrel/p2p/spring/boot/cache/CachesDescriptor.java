package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.spring.boot.cache.LocalCacheManagers.LocalManager;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The caches of a node whose evictions reach all nodes.
 *
 * @param caches the first {@value #LIMIT} by name
 * @param total how many there are
 * @param local the cache managers whose evictions stay on this node
 */
record CachesDescriptor(List<Cached> caches, int total, List<LocalManager> local) implements OperationResponseBody {

    private static final int LIMIT = 1000;

    static CachesDescriptor of(List<Cached> caches, List<LocalManager> local) {
        return new CachesDescriptor(caches.stream().limit(LIMIT).toList(), caches.size(), local);
    }

    /**
     * A cache.
     *
     * @param cache its name
     * @param entries about how many values it has on this node; null if its provider does not report it
     * @param hits how many look-ups found a value; null if Caffeine does not record that
     * @param misses how many look-ups found none; null if Caffeine does not record that
     */
    public record Cached(
            String cache,
            @Nullable Long entries,
            @Nullable Long hits,
            @Nullable Long misses) implements OperationResponseBody {}
}
