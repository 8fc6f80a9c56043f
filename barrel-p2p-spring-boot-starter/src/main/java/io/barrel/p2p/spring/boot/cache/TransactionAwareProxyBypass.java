package io.barrel.p2p.spring.boot.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;

/**
 * Bypasses Spring's proxy around a cache manager that handles transactions itself. The proxy would hide a transaction's
 * evictions from its own reads, drop them at a rollback, and not pass on {@link CacheManager#resetCaches}.
 */
final class TransactionAwareProxyBypass implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean.getClass() == TransactionAwareCacheManagerProxy.class
                        && LocalCacheManagers.delegates(bean).get(0) instanceof NodeCaches target
                ? new Transparent(target)
                : bean;
    }

    /** A proxy that only delegates. It has the type that the application has declared for its bean. */
    private static final class Transparent extends TransactionAwareCacheManagerProxy {

        private final CacheManager target;

        Transparent(CacheManager target) {
            super(target);
            this.target = target;
        }

        @Override
        public @Nullable Cache getCache(String name) {
            return target.getCache(name);
        }

        @Override
        public void resetCaches() {
            target.resetCaches();
        }
    }
}
