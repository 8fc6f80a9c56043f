package io.barrel.p2p.spring.boot.cache;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.util.ClassUtils;

/**
 * A local cache manager of the application, whose evictions reach all nodes.
 *
 * <p>Any thread may call it, and a concurrent map holds its caches.
 */
final class WrappedCacheManager implements NodeCaches, DisposableBean {

    private static final boolean CAFFEINE = isPresent("com.github.benmanes.caffeine.cache.Cache")
            && isPresent("org.springframework.cache.caffeine.CaffeineCache");
    private static final boolean DECORATOR =
            isPresent("org.springframework.transaction.support.TransactionSynchronization")
                    && isPresent("org.springframework.cache.transaction.TransactionAwareCacheDecorator");

    private final CacheManager local;
    private final SharedCaches shared;
    private final Predicate<SharedCache> hidden;
    private final Function<String, @Nullable Duration> expiries;
    private final Map<String, TransactionalCache> caches = new ConcurrentHashMap<>();

    /**
     * @param hidden the caches that must not be listed as shared
     * @param expiries as in {@link SharedCaches#share}, by the name of a cache
     */
    WrappedCacheManager(
            CacheManager local,
            SharedCaches shared,
            Predicate<SharedCache> hidden,
            Function<String, @Nullable Duration> expiries) {
        this.expiries = expiries;
        this.local = local;
        this.shared = shared;
        this.hidden = hidden;
        local.getCacheNames().forEach(this::getCache);
    }

    @SuppressWarnings("ReferenceEquality") // compared by identity
    boolean wraps(@Nullable Object manager) {
        return local == manager;
    }

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, WrappedCacheManager.class.getClassLoader());
    }

    @Override
    public @Nullable Cache getCache(String name) {
        Cache found = withoutDecorator(local.getCache(name));
        if (found == null) {
            return null;
        }
        TransactionalCache cache = caches.get(name);
        if (cache == null || !isStoreOf(cache, found)) {
            // A composite may have such caches. Wrapped, one of ours would send back each eviction that it receives.
            if (found instanceof CacheHandle) {
                return found;
            }
            if (LocalCacheManagers.isShared(found) || LocalCacheManagers.isShared(found.getNativeCache())) {
                return local.getCache(name);
            }
            cache = caches.compute(
                    name,
                    (same, known) -> known != null && isStoreOf(known, found)
                            ? known
                            : shared.share(storeOf(found), expiries.apply(name)));
        }
        return cache.shared().store().newHandle(cache);
    }

    /** The local manager has removed a cache, whose values must not be retained here. */
    void onRemoved(String name) {
        caches.remove(name);
        shared.remove(name);
    }

    /** The local manager may have replaced a cache. */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    private static boolean isStoreOf(TransactionalCache cache, Cache found) {
        return cache.shared().store().cache().getNativeCache() == found.getNativeCache();
    }

    /** Spring's decorator would defer the evictions of this node a second time. */
    private static @Nullable Cache withoutDecorator(@Nullable Cache found) {
        Cache cache = found;
        while (DECORATOR && cache instanceof TransactionAwareCacheDecorator decorator) {
            cache = decorator.getTargetCache();
        }
        return cache;
    }

    private static CacheStore storeOf(Cache cache) {
        return CAFFEINE ? CaffeineStore.of(cache) : new CacheStore(cache);
    }

    @Override
    public Collection<String> getCacheNames() {
        return local.getCacheNames();
    }

    @Override
    public void resetCaches() {
        for (String name : getCacheNames()) {
            Cache cache = getCache(name);
            if (cache != null && !caches.containsKey(name)) {
                cache.clear();
            }
        }
        shared.clearAll();
    }

    @Override
    public List<CachesDescriptor.Cached> caches() {
        return shared.describe(hidden);
    }

    @Override
    public boolean evict(String cache, @Nullable String key) {
        return shared.evict(cache, key);
    }

    @Override
    public void destroy() {
        shared.close();
    }
}
