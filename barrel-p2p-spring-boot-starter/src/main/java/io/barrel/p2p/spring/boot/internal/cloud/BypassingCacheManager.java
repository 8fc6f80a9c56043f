package io.barrel.p2p.spring.boot.internal.cloud;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;

/**
 * The caches of Spring Cloud LoadBalancer, but without instances of this cluster. The load balancer would use a cached
 * list for 35 s, with instances that are gone; a look-up in the registry costs no more than one in the cache.
 */
public final class BypassingCacheManager implements LoadBalancerCacheManager {

    private final LoadBalancerCacheManager caches;

    /** Keeps everything else in the given caches. */
    public BypassingCacheManager(LoadBalancerCacheManager caches) {
        this.caches = caches;
    }

    @Override
    public @Nullable Cache getCache(String name) {
        Cache cache = caches.getCache(name);
        return cache == null ? null : new Instances(cache);
    }

    @Override
    public Collection<String> getCacheNames() {
        return caches.getCacheNames();
    }

    /** A cache that does not store lists of instances of this cluster. */
    private record Instances(Cache cache) implements Cache {

        private static boolean isClusterInstance(@Nullable Object value) {
            return value instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof P2pServiceInstance;
        }

        @Override
        public void put(Object key, @Nullable Object value) {
            if (!isClusterInstance(value)) {
                cache.put(key, value);
            }
        }

        @Override
        public String getName() {
            return cache.getName();
        }

        @Override
        public Object getNativeCache() {
            return cache.getNativeCache();
        }

        @Override
        public @Nullable ValueWrapper get(Object key) {
            return cache.get(key);
        }

        @Override
        public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
            return cache.get(key, type);
        }

        @Override
        public <T> @Nullable T get(Object key, Callable<T> loader) {
            return cache.get(key, loader);
        }

        @Override
        public void evict(Object key) {
            cache.evict(key);
        }

        @Override
        public void clear() {
            cache.clear();
        }
    }
}
