package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.cache.EvictionListener;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.event.Subscription;
import java.util.concurrent.CompletionStage;

/**
 * The evictions of the node as a bean. It links a {@link P2pCacheManager} that the application constructs with it to
 * the application's settings.
 */
final class EvictionsBean implements Evictions {

    private final P2pCaches caches;

    EvictionsBean(P2pCaches caches) {
        this.caches = caches;
    }

    P2pCaches caches() {
        return caches;
    }

    @Override
    public Subscription listen(String cache, EvictionListener listener) {
        return caches.evictions().listen(cache, listener);
    }

    @Override
    public CompletionStage<Void> evict(String cache, KeyHash key) {
        return caches.evictions().evict(cache, key);
    }

    @Override
    public CompletionStage<Void> evictAll(String cache) {
        return caches.evictions().evictAll(cache);
    }
}
