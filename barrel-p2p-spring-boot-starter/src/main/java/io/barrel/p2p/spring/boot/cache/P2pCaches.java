package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.internal.base.problem.Problems;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.cache.CacheManager;
import org.springframework.cache.support.AbstractCacheManager;
import org.springframework.context.ApplicationContext;

/**
 * Makes the evictions of a cache manager that the application defines reach all nodes. Available as a bean.
 * Thread-safe.
 */
public final class P2pCaches {

    private final Supplier<BarrelP2p> node;
    private final DeferredEvictionBus bus = new DeferredEvictionBus();
    private final ApplicationContext context;
    private final boolean enabled;
    private final CacheSettings settings;
    private final List<NodeCaches> managers = new CopyOnWriteArrayList<>();

    P2pCaches(Supplier<BarrelP2p> node, ApplicationContext context, boolean enabled, CacheSettings settings) {
        this.node = node;
        this.context = context;
        this.enabled = enabled;
        this.settings = settings;
    }

    /**
     * Wraps a cache manager whose caches are on this node, such as a {@code CaffeineCacheManager}, a
     * {@code SimpleCacheManager} or one of Ehcache. Return the result from the {@code @Bean} method, and use the caches
     * only through it: other nodes cannot evict values that bypass it. {@code barrel.p2p.cache.wrap} does this for
     * cache manager beans, and keeps their types. A cache is cleared as often as its {@code expire-after-write} in
     * {@code barrel.p2p.cache.caches} says. The default is ten minutes, unless it is a Caffeine cache whose values
     * expire.
     *
     * @param local fully configured; it keeps its settings. Caches of providers other than Caffeine and
     *     {@code ConcurrentMapCache} are cleared when they are first used, because they may have missed evictions
     * @return the argument if its evictions reach all nodes already, or if {@code barrel.p2p.cache.enabled} is false
     */
    public CacheManager wrap(CacheManager local) {
        if (local instanceof AbstractCacheManager fixed && local.getCacheNames().isEmpty()) {
            // Spring does this only for a bean.
            fixed.initializeCaches();
        }
        if (!enabled || isWrapped(local)) {
            return local;
        }
        WrappedCacheManager wrapped = new WrappedCacheManager(
                local, newSharedCaches(), new HibernateRegions(context), settings.useExpiries());
        register(wrapped);
        return wrapped;
    }

    /** Whether the evictions of a manager reach all nodes already. It may be the proxy of a wrapped bean. */
    boolean isWrapped(CacheManager manager) {
        Object target = AopProxyUtils.getSingletonTarget(manager);
        return manager instanceof NodeCaches
                || managers.stream()
                        .anyMatch(known -> known instanceof WrappedCacheManager wrapped && wrapped.wraps(target));
    }

    SharedCaches newSharedCaches() {
        return new SharedCaches(
                bus,
                new CacheWarnings(this::problems),
                () -> context.getBeanProvider(CacheKeyWriter.class)
                        .orderedStream()
                        .toList());
    }

    /** All singletons exist, so the caches may depend on the node. */
    void attach() {
        bus.attach(SharedCaches.busOf(evictions()));
    }

    BarrelP2p node() {
        return node.get();
    }

    Evictions evictions() {
        return node().evictions();
    }

    Problems problems() {
        return node().problems();
    }

    ApplicationContext context() {
        return context;
    }

    CacheSettings settings() {
        return settings;
    }

    /** Adds a manager, which may be no bean, but hidden in one. */
    void register(NodeCaches manager) {
        managers.add(manager);
    }

    /** All cache managers of the application whose evictions reach all nodes. */
    List<NodeCaches> managers() {
        return Stream.concat(context.getBeanProvider(NodeCaches.class).stream(), managers.stream())
                .distinct()
                .toList();
    }
}
