package io.barrel.p2p.spring.boot.cache;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Holds the values of a cache on this node: any local cache of Spring. Any thread. */
class CacheStore {

    private final Cache cache;

    /** The native cache's {@code containsKey}, if any, as in JCache. Unlike a get, it does not renew the idle time. */
    private final @Nullable Method containsKey;

    CacheStore(Cache cache) {
        this.cache = cache;
        Class<?> type = cache.getNativeCache().getClass();
        Method method = ClassUtils.getMethodIfAvailable(type, "containsKey", Object.class);
        this.containsKey = method == null ? null : ClassUtils.getPubliclyAccessibleMethodIfPossible(method, type);
    }

    /** For writes, and for a {@code get} that may load. */
    final Cache cache() {
        return cache;
    }

    final boolean isJCache() {
        return ClassUtils.getAllInterfacesAsSet(cache.getNativeCache()).stream()
                .anyMatch(type -> type.getName().equals("javax.cache.Cache"));
    }

    /** Whether {@link Cache#get(Object)} loads a value that is missing. */
    boolean isLoading() {
        return false;
    }

    /** The value that the store is loading without blocking, or begins to load; null if there is none. */
    @Nullable
    CompletableFuture<?> loadAsync(Object key) {
        return null;
    }

    /** Whether each value is known to expire some time after it was written, or at a time of its own. */
    boolean expiresAfterWrite() {
        return false;
    }

    /** Returns the value for a caller, without loading it. */
    @Nullable
    ValueWrapper getIfPresent(Object key) {
        return cache.get(key);
    }

    /** As {@link #getIfPresent}; where the store allows, it does not count as an access. */
    @Nullable
    ValueWrapper peek(Object key) {
        return cache.get(key);
    }

    /** Whether {@link #peek} would find a value. */
    boolean contains(Object key) {
        return containsKey == null
                ? peek(key) != null
                : !Boolean.FALSE.equals(ReflectionUtils.invokeMethod(containsKey, cache.getNativeCache(), key));
    }

    /** Adds the value that the loader of {@code get(key, loader)} has returned. */
    void putFromLoader(Object key, @Nullable Object value) {
        cache.put(key, value);
    }

    /** Removes a key. If the store can detect that the key has another value by now, that stays. */
    void evict(Object key, @Nullable Object value) {
        cache.evictIfPresent(key);
    }

    /** Whether it is known to have values. */
    boolean hasValues() {
        return cache.getNativeCache() instanceof ConcurrentMap<?, ?> map && !map.isEmpty();
    }

    /** The keys that the cache has before it is shared. A cache that cannot list its keys is cleared. */
    Collection<?> initialKeys() {
        if (cache.getNativeCache() instanceof ConcurrentMap<?, ?> map) {
            return map.keySet();
        }
        cache.invalidate();
        return List.of();
    }

    CachesDescriptor.Cached describe() {
        Long size = cache.getNativeCache() instanceof ConcurrentMap<?, ?> map ? Long.valueOf(map.size()) : null;
        return new CachesDescriptor.Cached(cache.getName(), size, null, null);
    }

    /** The cache for one caller of {@code getCache}. */
    Cache newHandle(TransactionalCache shared) {
        P2pCache handle = new P2pCache(shared, cache, shared.now());
        return cache.getClass() == ConcurrentMapCache.class
                ? new P2pConcurrentMapCache(handle, (ConcurrentMapCache) cache)
                : handle;
    }
}
