package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.cache.KeyHash;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a cache by their hashes, because other nodes send hashes. Many keys may have the same hash. Keys that the
 * cache has dropped are pruned whenever their number has doubled. Any thread may call it: the keys are in a
 * concurrent map, and its monitor admits one pruning at a time.
 */
final class KnownKeys {

    private static final int MIN_PRUNED = 1_024;

    /** A set of several keys is mutable, and guarded by the lock of its entry. */
    private final Map<KeyHash, Set<Object>> byHash = new ConcurrentHashMap<>();

    private final AtomicInteger size = new AtomicInteger();
    private final Predicate<Object> isCached;
    private volatile int pruneAbove = MIN_PRUNED;

    KnownKeys(Predicate<Object> isCached) {
        this.isCached = isCached;
    }

    /** Adds a key. The cache must have it already; otherwise the key could be pruned at once. */
    void add(KeyHash hash, Object key) {
        byHash.compute(hash, (same, keys) -> with(keys, key));
        if (size.get() > pruneAbove) {
            prune();
        }
    }

    private Set<Object> with(@Nullable Set<Object> keys, Object key) {
        if (keys != null && keys.contains(key)) {
            return keys;
        }
        size.incrementAndGet();
        if (keys == null) {
            return Set.of(key);
        }
        Set<Object> several = keys instanceof HashSet ? keys : new HashSet<>(keys);
        several.add(key);
        return several;
    }

    /** Removes the keys with that hash, and returns them. */
    Set<Object> remove(KeyHash hash) {
        Set<Object> keys = byHash.remove(hash);
        if (keys == null) {
            return Set.of();
        }
        size.addAndGet(-keys.size());
        return keys;
    }

    void clear() {
        byHash.keySet().forEach(this::remove);
    }

    int size() {
        return size.get();
    }

    private synchronized void prune() {
        if (size.get() > pruneAbove) {
            byHash.keySet().forEach(hash -> byHash.computeIfPresent(hash, (same, keys) -> cached(keys)));
            pruneAbove = Math.max(MIN_PRUNED, 2 * size.get());
        }
    }

    private @Nullable Set<Object> cached(Set<Object> keys) {
        List<Object> cached = keys.stream().filter(isCached).toList();
        if (cached.size() == keys.size()) {
            return keys;
        }
        Set<Object> remaining = new HashSet<>(cached);
        size.addAndGet(remaining.size() - keys.size());
        return remaining.isEmpty() ? null : remaining;
    }
}
