package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.cache.EvictionListener;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.internal.state.eviction.EvictionBus;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The bus of one cache manager over an application's own implementation of {@link Evictions}. All evictions are
 * unconditional, and only those of caches in use arrive. Any thread may call it, and the subscriptions are in a
 * concurrent map.
 */
final class PlainEvictionBus implements EvictionBus {

    private final Evictions evictions;
    private final Map<String, Subscription> subscriptions = new ConcurrentHashMap<>();
    private volatile Consumer<Eviction> subscriber = eviction -> {};

    PlainEvictionBus(Evictions evictions) {
        this.evictions = evictions;
    }

    /** Sends only the first eviction of the list, which names the key. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // what cannot be sent now is sent later
    public void publish(List<Eviction> published) {
        Eviction eviction = published.get(0);
        KeyHash key = eviction.key();
        if (key == null) {
            evictions.evictAll(eviction.cache());
        } else {
            evictions.evict(eviction.cache(), key);
        }
    }

    @Override
    public Subscription subscribe(Consumer<Eviction> only) {
        subscriber = only;
        onUsed(ALL_CACHES);
        return () -> subscriptions.values().forEach(Subscription::close);
    }

    @Override
    public long millis() {
        return System.currentTimeMillis();
    }

    @Override
    public long validUntil() {
        return Long.MAX_VALUE;
    }

    @Override
    public void onUsed(String cache) {
        EvictionListener listener = new EvictionListener() {
            @Override
            public void evicted(KeyHash key) {
                subscriber.accept(new Eviction(cache, key));
            }

            @Override
            public void evictedAll() {
                subscriber.accept(Eviction.ofAll(cache));
            }
        };
        subscriptions.computeIfAbsent(cache, name -> evictions.listen(name, listener));
    }
}
