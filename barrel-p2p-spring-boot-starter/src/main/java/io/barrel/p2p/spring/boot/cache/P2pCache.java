package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.internal.base.concurrent.Throwables;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * A cache for one caller of {@code getCache}, which infers what a {@link #put} means. Spring calls {@code getCache} for
 * each call of an annotated method. So a put for an annotation is of {@code @Cacheable} if this object has missed that
 * key and done nothing else, and of {@code @CachePut} if it has done nothing. Any other put may be a load or a change.
 * Any thread may call it, and its only state is one atomic reference.
 */
final class P2pCache implements CacheHandle {

    private static final Object USED = new Object();

    private final TransactionalCache cache;
    private final Cache local;
    private final long created;

    /** Null until it has missed or written; then an {@link AnnotatedMiss}, or {@link #USED}. */
    private final AtomicReference<@Nullable Object> state = new AtomicReference<>();

    /** @param thread that will put the value; null if any may */
    private record AnnotatedMiss(
            Object key, long since, @Nullable Thread thread) {

        boolean isLoadedBy(Object put) {
            return key.equals(put) && (thread == null || thread == Thread.currentThread());
        }
    }

    /** @param created the time of {@link SharedCache#now} at which the caller requested it */
    P2pCache(TransactionalCache cache, Cache local, long created) {
        this.cache = cache;
        this.local = local;
        this.created = created;
    }

    /** The cache of the provider. */
    Cache local() {
        return local;
    }

    @Override
    public String getName() {
        return local.getName();
    }

    @Override
    public Object getNativeCache() {
        return local.getNativeCache();
    }

    private boolean allowsNull() {
        return !(local instanceof AbstractValueAdaptingCache adapting) || adapting.isAllowNullValues();
    }

    /** Checked here, because in a transaction the store gets the value after the commit. */
    private @Nullable Object checked(@Nullable Object value) {
        if (value == null && !allowsNull()) {
            throw new IllegalArgumentException("The cache " + getName() + " does not allow null values");
        }
        return value;
    }

    @Override
    public @Nullable ValueWrapper get(Object key) {
        ValueWrapper value = cache.get(key);
        if (value == null) {
            missed(key);
        }
        return value;
    }

    /** Records a cache miss. */
    void missed(Object key) {
        missed(key, cache.now(), Thread.currentThread());
    }

    private void missed(Object key, long since, @Nullable Thread loader) {
        cache.misses().add(key, since);
        boolean annotated = state.get() == null && CallSites.isAnnotation();
        if (!annotated || !state.compareAndSet(null, new AnnotatedMiss(key, since, loader))) {
            state.set(USED);
        }
    }

    @Override
    public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
        ValueWrapper wrapper = get(key);
        Object value = wrapper == null ? null : wrapper.get();
        if (wrapper != null && value == null) {
            // The caller cannot distinguish a cached null from a miss.
            missed(key);
        }
        if (value != null && type != null && !type.isInstance(value)) {
            throw new IllegalStateException("The cached value is a "
                    + value.getClass().getName() + ", not of the required type " + type.getName());
        }
        return unwrap(wrapper);
    }

    @Override
    public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
        return unwrap(cache.get(key, () -> {
            try {
                return new SimpleValueWrapper(checked(valueLoader.call()));
            } catch (Exception e) {
                throw new ValueRetrievalException(key, valueLoader, e);
            }
        }));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the caller chooses the type
    private static <T> @Nullable T unwrap(@Nullable ValueWrapper wrapper) {
        return wrapper == null ? null : (T) wrapper.get();
    }

    @Override
    public @Nullable CompletableFuture<?> retrieve(Object key) {
        CompletableFuture<?> loading = cache.letStoreLoadAsync(key);
        if (loading != null) {
            return loading;
        }
        ValueWrapper value = cache.get(key);
        if (value == null) {
            missed(key, cache.startOfRead(), null);
            return null;
        }
        return CompletableFuture.completedFuture(allowsNull() ? value : value.get());
    }

    /** If null is not allowed, the caller still gets it, but the cache does not keep it. */
    @Override
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> valueLoader) {
        return cache.getAsync(
                        key,
                        () -> valueLoader
                                .get()
                                .exceptionallyCompose(
                                        failure -> CompletableFuture.failedFuture(Throwables.printable(failure)))
                                .thenApply(this::wrapIfAllowed))
                .thenApply(P2pCache::unwrap);
    }

    private @Nullable ValueWrapper wrapIfAllowed(@Nullable Object value) {
        return value == null && !allowsNull() ? null : new SimpleValueWrapper(value);
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        checked(value);
        Object before = state.getAndSet(USED);
        Put inCode = putInCode(key, value);
        if (before instanceof AnnotatedMiss miss && miss.isLoadedBy(key)) {
            cache.put(new Put(key, value, Put.Kind.LOAD, miss.since()));
        } else if (before == null && CallSites.isSpringAnnotation()) {
            cache.put(new Put(key, value, Put.Kind.CHANGE, created));
        } else {
            cache.put(inCode);
        }
    }

    /** Consumes the miss of this thread. */
    private Put putInCode(Object key, @Nullable Object value) {
        Long missed = cache.misses().remove(key);
        return missed == null
                ? new Put(key, value, Put.Kind.BLIND, cache.now())
                : new Put(key, value, Put.Kind.AFTER_MISS, missed);
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        state.set(USED);
        return cache.putIfAbsent(key, checked(value), () -> putInCode(key, value));
    }

    @Override
    public void evict(Object key) {
        evictIfPresent(key);
    }

    /** What this thread puts after its own eviction does not belong to its miss before. */
    @Override
    public boolean evictIfPresent(Object key) {
        state.set(USED);
        cache.misses().remove(key);
        return cache.evict(key);
    }

    @Override
    public void clear() {
        invalidate();
    }

    @Override
    public boolean invalidate() {
        state.set(USED);
        cache.misses().removeAll();
        return cache.clear();
    }
}
