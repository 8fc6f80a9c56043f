package io.barrel.p2p.spring.boot.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.core.serializer.support.SerializationDelegate;

/** A {@link P2pCache} of the type that programs cast the caches of Spring's simple manager to. Any thread. */
final class P2pConcurrentMapCache extends ConcurrentMapCache implements CacheHandle {

    private final P2pCache handle;

    P2pConcurrentMapCache(P2pCache handle, ConcurrentMapCache local) {
        super(
                local.getName(),
                local.getNativeCache(),
                local.isAllowNullValues(),
                local.isStoreByValue() ? new SerializationDelegate(Cache.class.getClassLoader()) : null);
        this.handle = handle;
    }

    @Override
    public @Nullable ValueWrapper get(Object key) {
        return handle.get(key);
    }

    @Override
    public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
        return handle.get(key, type);
    }

    @Override
    public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
        return handle.get(key, valueLoader);
    }

    @Override
    public @Nullable CompletableFuture<?> retrieve(Object key) {
        return handle.retrieve(key);
    }

    @Override
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> valueLoader) {
        return handle.retrieve(key, valueLoader);
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        handle.put(key, value);
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        return handle.putIfAbsent(key, value);
    }

    @Override
    public void evict(Object key) {
        handle.evict(key);
    }

    @Override
    public boolean evictIfPresent(Object key) {
        return handle.evictIfPresent(key);
    }

    @Override
    public void clear() {
        handle.clear();
    }

    @Override
    public boolean invalidate() {
        return handle.invalidate();
    }
}
