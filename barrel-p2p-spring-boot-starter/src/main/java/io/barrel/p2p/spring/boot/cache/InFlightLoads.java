package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.Futures;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache.ValueWrapper;

/**
 * Loads each value of a cache once, even if several callers want it at the same time. Unlike Caffeine's own loads,
 * these do not block evictions: a caller that reads after an eviction does not get a value whose load began before it.
 *
 * <p>Any thread may call it. The loads are in a concurrent map, and one lock for all caches guards who waits for which.
 */
final class InFlightLoads {

    /** The load that each blocked thread waits for, in any cache. Guarded by itself. */
    private static final Map<Thread, Load> awaited = new HashMap<>();

    private final SharedCache cache;
    private final ConcurrentMap<Object, Load> inFlight = new ConcurrentHashMap<>();

    /**
     * A value that is being loaded.
     *
     * @param since as in {@link Put}
     * @param caller the thread that is in the loader; none once a loader that does not block has returned
     */
    private record Load(
            long since, AtomicReference<@Nullable Thread> caller, CompletableFuture<@Nullable ValueWrapper> value) {

        Load(long since) {
            this(since, new AtomicReference<>(Thread.currentThread()), new CompletableFuture<>());
        }
    }

    InFlightLoads(SharedCache cache) {
        this.cache = cache;
    }

    /**
     * The value of a key that was missing. If the loader throws, its caller gets the exception, and other callers that
     * wait use their own loaders.
     */
    ValueWrapper load(Object key, long since, Supplier<ValueWrapper> loader) {
        while (true) {
            Load newLoad = new Load(since);
            Load other = begin(key, newLoad);
            if (other == null) {
                return load(key, newLoad, loader);
            }
            ValueWrapper loaded = await(other);
            if (loaded != null) {
                return loaded;
            }
        }
    }

    private ValueWrapper load(Object key, Load newLoad, Supplier<ValueWrapper> loader) {
        ValueWrapper value = null;
        try {
            // Another load may have ended just before this one began.
            value = cache.peek(key);
            if (value == null) {
                value = loader.get();
                cache.putFromLoader(key, value.get(), newLoad.since());
            }
            return value;
        } finally {
            inFlight.remove(key, newLoad);
            newLoad.value().complete(value);
        }
    }

    private @Nullable ValueWrapper await(Load other) {
        synchronized (awaited) {
            checkNoCycle(other);
            awaited.put(Thread.currentThread(), other);
        }
        try {
            return other.value().join();
        } catch (CompletionException e) {
            return null;
        } finally {
            synchronized (awaited) {
                awaited.remove(Thread.currentThread());
            }
        }
    }

    /**
     * Throws instead of deadlocking if a load runs on this thread, or waits for such a load, directly or through
     * others. No thread begins to wait during the check, so if the caller of an unfinished load waits for another load,
     * the first load depends on the second.
     */
    private void checkNoCycle(Load first) {
        Set<Thread> seen = new HashSet<>();
        synchronized (awaited) {
            for (Load load = first; load != null && !load.value().isDone(); ) {
                Thread caller = load.caller().get();
                if (caller == Thread.currentThread()) {
                    throw new IllegalStateException(
                            "The loader of a key of the cache " + cache.name() + " needs that same key");
                }
                load = caller != null && seen.add(caller) ? awaited.get(caller) : null;
            }
        }
    }

    /**
     * As {@link #load}, for a loader that does not block. If it fails, all callers that wait get its exception. If it
     * completes with null, nothing is cached.
     */
    CompletableFuture<@Nullable ValueWrapper> loadAsync(
            Object key, long since, Supplier<CompletableFuture<@Nullable ValueWrapper>> loader) {
        Load newLoad = new Load(since);
        Load other = begin(key, newLoad);
        if (other != null) {
            checkNoCycle(other);
            return other.value().copy();
        }
        CompletableFuture<@Nullable ValueWrapper> loading =
                ApplicationCode.call(loader::get, CompletableFuture::failedFuture);
        newLoad.caller().set(null);
        return loading.whenComplete((value, failure) -> {
            try {
                if (value != null) {
                    cache.putFromLoader(key, value.get(), since);
                }
            } finally {
                inFlight.remove(key, newLoad);
                Futures.complete(newLoad.value(), value, failure);
            }
        });
    }

    /** Starts a load. If another one is in flight whose value is not outdated, returns that instead. */
    private @Nullable Load begin(Object key, Load newLoad) {
        while (true) {
            Load other = inFlight.putIfAbsent(key, newLoad);
            if (other == null) {
                return null;
            }
            if (!cache.isChanged(key, other.since())) {
                return other;
            }
            if (inFlight.replace(key, other, newLoad)) {
                return null;
            }
        }
    }
}
