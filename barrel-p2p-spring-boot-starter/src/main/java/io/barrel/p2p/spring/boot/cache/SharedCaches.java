package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.cache.EvictionsClient;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.internal.state.eviction.EvictionBus;
import io.barrel.p2p.spring.boot.cache.CacheOptions.Settings;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.NoOpCache;
import org.springframework.util.ReflectionUtils;

/**
 * The caches of one cache manager by name, and their subscription to the evictions of other nodes.
 *
 * <p>Any thread may call it, and evictions arrive on {@code -caches}. Its monitor guards the caches by name.
 */
final class SharedCaches implements AutoCloseable {

    /** How many caches that only other nodes use are tracked. In further ones, any eviction counts for all keys. */
    private static final int MAX_UNUSED = 16;

    private final CacheWarnings warnings;
    private final EvictionBus bus;
    private final Subscription subscription;

    /** Stands for all caches, and holds no value. Caches that are created later inherit when it was last cleared. */
    private final TransactionalCache all;

    // Guarded by this.
    private final Map<String, TransactionalCache> used = new TreeMap<>();

    /**
     * The caches that only other nodes have used. They record evictions, because a transaction or a put may have begun
     * before the first use of its cache.
     */
    private final Map<String, TransactionalCache> unused = new HashMap<>();

    /** Without the beans of a node, problems are only logged. */
    SharedCaches(Evictions evictions, Supplier<List<CacheKeyWriter>> writers) {
        this(busOf(evictions), new CacheWarnings(new Problems(System::currentTimeMillis)), writers);
    }

    SharedCaches(EvictionBus bus, CacheWarnings warnings, Supplier<List<CacheKeyWriter>> writers) {
        this.warnings = warnings;
        this.bus = bus;
        this.all = new TransactionalCache(new SharedCache(
                EvictionBus.ALL_CACHES, this::publishClearAll, bus, new CacheKeys(writers, warnings), warnings));
        this.subscription = bus.subscribe(eviction -> ApplicationCode.multicast(() -> onEviction(eviction)));
    }

    static EvictionBus busOf(Evictions evictions) {
        return evictions instanceof EvictionBus own ? own : new PlainEvictionBus(evictions);
    }

    EvictionBus bus() {
        return bus;
    }

    CacheWarnings warnings() {
        return warnings;
    }

    /**
     * Binds a store to the cache of its name, replacing an earlier one.
     *
     * @param expiry how often the store is cleared; null for the default, which applies only if its values do not
     *     expire
     */
    TransactionalCache share(CacheStore store, @Nullable Duration expiry) {
        String name = EvictionsClient.validName(store.cache().getName());
        bus.onUsed(name);
        TransactionalCache cache = use(name);
        cache.shared().setStore(store, expiry != null || store.expiresAfterWrite() ? expiry : Settings.DEFAULT_EXPIRY);
        return cache;
    }

    private synchronized TransactionalCache use(String name) {
        TransactionalCache recording = unused.remove(name);
        return used.computeIfAbsent(name, same -> recording == null ? create(name) : recording);
    }

    private TransactionalCache create(String name) {
        return new TransactionalCache(all.shared().derive(name, bus::publish));
    }

    /** A caller that has kept the cache finds no values in it any more. */
    synchronized void remove(String name) {
        TransactionalCache removed = used.remove(EvictionsClient.validName(name));
        if (removed != null) {
            removed.shared().setStore(new CacheStore(new NoOpCache(name)), null);
        }
    }

    /** A cache that fails does not keep the eviction from the others. The bus reports what is thrown. */
    private void onEviction(Eviction eviction) {
        Set<Throwable> failures = new LinkedHashSet<>();
        for (TransactionalCache cache : targets(eviction.cache())) {
            ApplicationCode.run(() -> cache.shared().onEviction(eviction.key(), eviction.unless()), failures::add);
        }
        failures.stream().findFirst().ifPresent(first -> {
            failures.stream().skip(1).forEach(first::addSuppressed);
            ReflectionUtils.rethrowRuntimeException(first);
        });
    }

    private synchronized List<TransactionalCache> targets(String name) {
        TransactionalCache cache = used.getOrDefault(name, unused.get(name));
        if (cache != null) {
            return List.of(cache);
        }
        boolean isAll = name.equals(EvictionBus.ALL_CACHES);
        if (!isAll && unused.size() < MAX_UNUSED) {
            return List.of(unused.computeIfAbsent(name, this::create));
        }
        all.shared().onEviction(null, null);
        return isAll ? everyCache() : List.of();
    }

    private synchronized List<TransactionalCache> everyCache() {
        return Stream.concat(used.values().stream(), unused.values().stream()).toList();
    }

    /** Clears all caches on all nodes, also those that this node has not used. */
    void clearAll() {
        all.clear();
        // Each cache too, so that a transaction no longer reads its values, and drops its pending puts.
        everyCache().forEach(TransactionalCache::clear);
    }

    /** In a transaction this is after the commit, and caches may have been created since {@link #clearAll}. */
    private void publishClearAll(List<Eviction> evictions) {
        everyCache().forEach(cache -> cache.shared().clear(false));
        bus.publish(evictions);
    }

    /** As {@link NodeCaches#caches}. The predicate may block. */
    List<CachesDescriptor.Cached> describe(Predicate<SharedCache> hidden) {
        List<SharedCache> caches;
        synchronized (this) {
            caches = used.values().stream().map(TransactionalCache::shared).toList();
        }
        return caches.stream()
                .filter(hidden.negate())
                .map(cache -> cache.store().describe())
                .toList();
    }

    /** As {@link NodeCaches#evict}. */
    boolean evict(String name, @Nullable String key) {
        TransactionalCache cache;
        synchronized (this) {
            cache = used.get(EvictionsClient.validName(name));
        }
        if (cache == null) {
            return false;
        }
        if (key == null) {
            cache.clear();
        } else if (cache.shared().store().isJCache()) {
            // A JCache may have a key type, and reject a string.
            cache.shared().evictByText(key);
        } else {
            cache.evict(key);
        }
        return true;
    }

    @Override
    public void close() {
        subscription.close();
    }
}
