package io.barrel.p2p.spring.boot.cache;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.AsyncCacheLoader;
import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.CaffeineSpec;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.spring.boot.cache.CacheOptions.Settings;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;

/**
 * Spring's caches with a Caffeine cache on each node, whose evictions reach all nodes: {@code @CacheEvict}, {@code
 * @CachePut}, {@link Cache#evict} and the like also remove the value of a key from other nodes, in a transaction after
 * its commit. Values are never sent. Caches are configured as those of {@link CaffeineCacheManager}, and support
 * {@link Cache#retrieve(Object)} in any mode. Changes through {@link Cache#getNativeCache()} stay on this node.
 * A cache without {@code expireAfterWrite} or a variable expiry gets ten minutes, and is cleared that often if it was
 * built from a {@link Caffeine}. Thread-safe.
 *
 * <p>{@link Cache#put} in application code may be a load or a change. It sends a hash of the value's fields (100,000
 * objects at most), and other nodes keep their value only if its hash is equal. It always evicts there if the key's
 * hash is not exact or the value cannot be hashed, such as an entity with lazy associations. On this node, the value is
 *
 * <ul>
 *   <li>discarded if it follows a miss on the same thread, or is put in a transaction, and the key has changed since;
 *   <li>discarded if the same application object is among the last 1,024 put, and another thread or node has changed
 *       the key since;
 *   <li>otherwise kept for one second if another node changed the key in the last minute, because it may be the older
 *       value;
 *   <li>otherwise kept. Of two overlapping puts on one node, the last wins.
 * </ul>
 *
 * <p>{@link Cache#putIfAbsent} is atomic on its node, so other threads see its value before a commit.
 * {@code sync = true} shares a load only between callers outside read-write transactions. A loader that needs its own
 * key, directly or indirectly, fails with {@link IllegalStateException}. A {@code TransactionAwareCacheManagerProxy}
 * bean around this manager is bypassed.
 */
public final class P2pCacheManager extends CaffeineCacheManager implements NodeCaches, DisposableBean {

    private final SharedCaches shared;
    private final Function<String, Settings> settings;
    private final PauseCheckingTicker ticker;

    // What the superclass builds caches from, and does not expose.
    /** Caffeine's specification; null if caches are built from a {@link Caffeine}, which cannot be copied. */
    private volatile @Nullable String specification = "";

    private volatile @Nullable AsyncCacheLoader<Object, Object> loader;

    /**
     * Creates a manager that creates caches on demand, unless their names are set.
     *
     * @param evictions those of the node. With the bean, the manager starts with the application's settings for
     *     Caffeine caches, and uses its {@link CacheKeyWriter} beans
     * @param json not used
     */
    public P2pCacheManager(Evictions evictions, @Nullable PayloadWriter json) {
        this(
                evictions instanceof EvictionsBean bean
                        ? bean.caches().newSharedCaches()
                        : new SharedCaches(evictions, List::of),
                evictions instanceof EvictionsBean bean
                        ? bean.caches().settings().use()
                        : name -> Settings.NONE);
        if (evictions instanceof EvictionsBean bean) {
            bean.caches().register(this);
            bean.caches()
                    .context()
                    .getBeanProvider(CaffeineSettings.class)
                    .ifAvailable(boot -> boot.applyDefaults(this));
        }
    }

    P2pCacheManager(SharedCaches shared, Function<String, Settings> settings) {
        this.shared = shared;
        this.settings = settings;
        this.ticker = new PauseCheckingTicker(shared.bus());
    }

    /**
     * The cache of that name; null if there is none and names are fixed. Each call returns a new object for the same
     * cache, which may be kept.
     */
    @Override
    public @Nullable Cache getCache(String name) {
        return super.getCache(name) instanceof P2pCaffeineCache cache ? cache.newHandle() : null;
    }

    @Override
    public void setCaffeine(Caffeine<Object, Object> caffeine) {
        specification = null;
        super.setCaffeine(caffeine);
    }

    @Override
    public void setCaffeineSpec(CaffeineSpec caffeineSpec) {
        setCacheSpecification(caffeineSpec.toParsableString());
    }

    @Override
    public void setCacheSpecification(String cacheSpecification) {
        specification = cacheSpecification;
        super.setCacheSpecification(cacheSpecification);
    }

    @Override
    public void setCacheLoader(CacheLoader<Object, Object> cacheLoader) {
        loader = cacheLoader;
        super.setCacheLoader(cacheLoader);
    }

    @Override
    public void setAsyncCacheLoader(AsyncCacheLoader<Object, Object> cacheLoader) {
        loader = cacheLoader;
        super.setAsyncCacheLoader(cacheLoader);
    }

    @Override
    protected Cache createCaffeineCache(String name) {
        Cache cache = super.createCaffeineCache(name);
        if (specification != null && cache instanceof P2pCaffeineCache own) {
            own.shared().checkHitsWith(ticker::isStale);
        }
        return cache;
    }

    @Override
    protected com.github.benmanes.caffeine.cache.Cache<Object, Object> createNativeCaffeineCache(String name) {
        Caffeine<Object, Object> own = ownBuilder(name);
        if (own != null && loader == null) {
            return own.build();
        }
        return own != null && loader instanceof CacheLoader<Object, Object> blocking
                ? own.build(blocking)
                : super.createNativeCaffeineCache(name);
    }

    @Override
    protected AsyncCache<Object, Object> createAsyncCaffeineCache(String name) {
        Caffeine<Object, Object> own = ownBuilder(name);
        if (own == null) {
            return super.createAsyncCaffeineCache(name);
        }
        return loader == null ? own.buildAsync() : own.buildAsync(loader);
    }

    /** Null if the cache is built from the application's {@link Caffeine}, which must not be changed. */
    private @Nullable Caffeine<Object, Object> ownBuilder(String name) {
        Settings own = settings.apply(name);
        String common = specification;
        if (common == null) {
            if (own.equals(Settings.NONE)) {
                return null;
            }
            shared.warnings().builderIsIgnored(name);
        }
        return Caffeine.from(own.override(common == null ? "" : common)).ticker(ticker);
    }

    @Override
    protected Cache adaptCaffeineCache(String name, com.github.benmanes.caffeine.cache.Cache<Object, Object> cache) {
        return share(new CaffeineCache(name, cache, isAllowNullValues()));
    }

    @Override
    protected Cache adaptCaffeineCache(String name, AsyncCache<Object, Object> cache) {
        return share(new CaffeineCache(name, cache, isAllowNullValues()));
    }

    private Cache share(CaffeineCache local) {
        CacheStore store = CaffeineStore.of(local);
        Duration expiry = store.expiresAfterWrite()
                ? null
                : settings.apply(local.getName()).expireAfterWrite();
        return store.newHandle(shared.share(store, expiry));
    }

    @Override
    public void removeCache(String name) {
        super.removeCache(name);
        shared.remove(name);
    }

    /** Clears all caches on all nodes, also those that this node has not used yet. The caches themselves stay. */
    @Override
    public void resetCaches() {
        shared.clearAll();
    }

    @Override
    public List<CachesDescriptor.Cached> caches() {
        return shared.describe(cache -> false);
    }

    @Override
    public boolean evict(String cache, @Nullable String key) {
        return shared.evict(cache, key);
    }

    /** Evictions of other nodes no longer reach these caches. */
    @Override
    public void destroy() {
        shared.close();
    }
}
