package io.barrel.p2p.spring.boot.cache;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.github.benmanes.caffeine.cache.stats.CacheStats;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.support.NullValue;
import org.springframework.cache.support.SimpleValueWrapper;

/** A store that is a Caffeine cache. Any thread. */
final class CaffeineStore extends CacheStore {

    private final CaffeineCache cache;
    private final com.github.benmanes.caffeine.cache.Cache<Object, Object> values;
    private final @Nullable AsyncCache<Object, Object> async;
    private final boolean loading;

    private CaffeineStore(CaffeineCache cache) {
        super(cache);
        this.cache = cache;
        this.values = cache.getNativeCache();
        this.async = asyncOf(cache);
        this.loading = values instanceof LoadingCache;
    }

    /** The store for a cache of any kind. */
    static CacheStore of(Cache cache) {
        return cache instanceof CaffeineCache caffeine ? new CaffeineStore(caffeine) : new CacheStore(cache);
    }

    private static @Nullable AsyncCache<Object, Object> asyncOf(CaffeineCache cache) {
        try {
            return cache.getAsyncCache();
        } catch (IllegalStateException e) {
            // Spring has no other way to report that it is synchronous.
            return null;
        }
    }

    @Override
    boolean isLoading() {
        return loading;
    }

    @Override
    @Nullable
    CompletableFuture<?> loadAsync(Object key) {
        return async != null && loading ? cache.retrieve(key) : null;
    }

    @Override
    boolean expiresAfterWrite() {
        return values.policy().expireAfterWrite().isPresent()
                || values.policy().expireVariably().isPresent();
    }

    @Override
    @Nullable
    ValueWrapper getIfPresent(Object key) {
        return wrap(values.getIfPresent(key));
    }

    @Override
    @Nullable
    ValueWrapper peek(Object key) {
        return wrap(values.policy().getIfPresentQuietly(key));
    }

    private static @Nullable ValueWrapper wrap(@Nullable Object stored) {
        return stored == null ? null : new SimpleValueWrapper(stored instanceof NullValue ? null : stored);
    }

    /**
     * Caffeine counts a computation as a load, from which Micrometer derives {@code cache.puts}.
     * A subclass of the cache may do more in its {@code put}.
     */
    @Override
    void putFromLoader(Object key, @Nullable Object value) {
        if (cache.getClass() == CaffeineCache.class) {
            values.asMap().compute(key, (same, present) -> value == null ? NullValue.INSTANCE : value);
        } else {
            cache.put(key, value);
        }
    }

    @Override
    void evict(Object key, @Nullable Object value) {
        values.asMap().remove(key, value == null ? NullValue.INSTANCE : value);
    }

    @Override
    boolean hasValues() {
        return !values.asMap().isEmpty();
    }

    @Override
    Collection<?> initialKeys() {
        return values.asMap().keySet();
    }

    @Override
    CachesDescriptor.Cached describe() {
        boolean recorded = values.policy().isRecordingStats();
        CacheStats stats = values.stats();
        return new CachesDescriptor.Cached(
                cache.getName(),
                values.estimatedSize(),
                recorded ? stats.hitCount() : null,
                recorded ? stats.missCount() : null);
    }

    @Override
    Cache newHandle(TransactionalCache shared) {
        return async == null ? new P2pCaffeineCache(shared, cache) : new P2pCaffeineCache(shared, cache, async);
    }
}
