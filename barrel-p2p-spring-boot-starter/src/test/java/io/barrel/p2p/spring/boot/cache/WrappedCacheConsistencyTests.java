package io.barrel.p2p.spring.boot.cache;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.security.core.userdetails.User;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** As {@link CacheConsistencyTests}, for cache managers of the application, and with {@link CacheKeyWriter} beans. */
@Tag("long")
class WrappedCacheConsistencyTests {

    @Test
    void noNodeKeepsAnOutdatedValue() {
        try (SimNodes nodes = new SimNodes(WithCaffeine.class, WithMaps.class, WithFixedCaches.class)) {
            SimSeeds.assertAllPass(nodes, 100);
        }
    }

    @EnableCaching
    @EnableTransactionManagement
    abstract static class KeyWriters {

        @Bean
        CacheKeyWriter productKeys() {
            return CacheKeyWriter.of(SimKeys.Product.class, SimKeys.Product::getId);
        }

        @Bean
        CacheKeyWriter userKeys() {
            return CacheKeyWriter.of(User.class, User::getUsername);
        }
    }

    static class WithCaffeine extends KeyWriters {

        @Bean
        CacheManager cacheManager(P2pCaches caches) {
            return caches.wrap(new CaffeineCacheManager());
        }
    }

    static class WithMaps extends KeyWriters {

        @Bean
        CacheManager cacheManager(P2pCaches caches) {
            return caches.wrap(new ConcurrentMapCacheManager());
        }

        /** Only on this node, as in the rolling update that adds it. */
        @Bean
        CacheKeyWriter queryKeys() {
            return CacheKeyWriter.of(SimKeys.Query.class, SimKeys.Query::text);
        }
    }

    static class WithFixedCaches extends KeyWriters {

        @Bean
        CacheManager cacheManager(P2pCaches caches) {
            SimpleCacheManager local = new SimpleCacheManager();
            local.setCaches(List.of(new ConcurrentMapCache(SimNode.CACHE)));
            return caches.wrap(local);
        }
    }
}
