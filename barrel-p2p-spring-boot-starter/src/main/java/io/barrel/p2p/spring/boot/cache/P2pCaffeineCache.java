package io.barrel.p2p.spring.boot.cache;

import com.github.benmanes.caffeine.cache.AsyncCache;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;

/**
 * A {@link P2pCache} of the type that programs cast to, and that Spring Boot binds meters to. A hit does not create the
 * delegate. Any thread.
 */
final class P2pCaffeineCache extends CaffeineCache implements CacheHandle {

    private final TransactionalCache cache;
    private final long created;
    private final boolean async;

    /** Threads that share this object may each create one, which makes a put count as programmatic. */
    private @Nullable P2pCache delegate;

    P2pCaffeineCache(TransactionalCache cache, CaffeineCache local) {
        super(local.getName(), local.getNativeCache(), local.isAllowNullValues());
        this.cache = cache;
        this.created = cache.now();
        this.async = false;
    }

    /** Creates a cache for Caffeine's asynchronous mode. */
    P2pCaffeineCache(TransactionalCache cache, CaffeineCache local, AsyncCache<Object, Object> values) {
        super(local.getName(), values, local.isAllowNullValues());
        this.cache = cache;
        this.created = cache.now();
        this.async = true;
    }

    SharedCache shared() {
        return cache.shared();
    }

    /** The same cache for another caller. */
    Cache newHandle() {
        return async ? new P2pCaffeineCache(cache, this, getAsyncCache()) : new P2pCaffeineCache(cache, this);
    }

    private P2pCache delegate() {
        P2pCache present = delegate;
        if (present == null) {
            present = new P2pCache(cache, this, created);
            delegate = present;
        }
        return present;
    }

    @Override
    public @Nullable ValueWrapper get(Object key) {
        ValueWrapper value = cache.get(key);
        if (value == null) {
            delegate().missed(key);
        }
        return value;
    }

    @Override
    public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
        return delegate().get(key, type);
    }

    @Override
    public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
        return delegate().get(key, valueLoader);
    }

    @Override
    public @Nullable CompletableFuture<?> retrieve(Object key) {
        return delegate().retrieve(key);
    }

    @Override
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> valueLoader) {
        return delegate().retrieve(key, valueLoader);
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        delegate().put(key, value);
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        return delegate().putIfAbsent(key, value);
    }

    @Override
    public void evict(Object key) {
        delegate().evict(key);
    }

    @Override
    public boolean evictIfPresent(Object key) {
        return delegate().evictIfPresent(key);
    }

    @Override
    public void clear() {
        delegate().clear();
    }

    @Override
    public boolean invalidate() {
        return delegate().invalidate();
    }
}
