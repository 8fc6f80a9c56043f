package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.util.ReflectionUtils;

/** Finds the cache managers whose evictions stay on this node, and reports them at the start. */
final class LocalCacheManagers implements ApplicationListener<ContextRefreshedEvent> {

    /** Packages of cache managers whose caches all nodes share. */
    private static final List<String> SHARED = List.of(
            "org.springframework.data.redis.",
            "org.springframework.data.couchbase.",
            "org.redisson.",
            "com.hazelcast.",
            "org.infinispan.spring.remote.");

    /** The same for a local provider, such as Ehcache, and a shared one, such as Redisson. */
    private static final String JCACHE = "org.springframework.cache.jcache.JCacheCacheManager";

    private final ConfigurableApplicationContext context;
    private final P2pCaches caches;
    private final boolean enabled;

    /**
     * A cache manager whose evictions stay on this node. Uses no type of the actuator, which may be missing.
     *
     * @param cacheManager the name of its bean
     * @param type its class
     * @param reason why, and how to change that
     */
    public record LocalManager(String cacheManager, String type, String reason) {}

    LocalCacheManagers(ConfigurableApplicationContext context, P2pCaches caches, boolean enabled) {
        this.context = context;
        this.caches = caches;
        this.enabled = enabled;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // compared by identity
    public void onApplicationEvent(ContextRefreshedEvent event) {
        if (event.getApplicationContext() == context && enabled) {
            List<Problem> found = find().stream()
                    .map(local -> ProblemCode.EVICTIONS_LOCAL.warning(local.cacheManager(), cause(local), fix(local)))
                    .toList();
            if (WrappingPostProcessor.isIsolatedTest(context.getBeanFactory())
                    && found.stream().allMatch(problem -> isInHeap(problem.subject()))) {
                // Outside the test they are wrapped, so they matter only if another node joins this one.
                Roster roster = caches.node().roster();
                caches.problems().check(() -> roster.count(MemberStatus.ALIVE) > 1 ? found.stream() : Stream.empty());
            } else {
                found.forEach(caches.problems()::raise);
            }
        }
    }

    private boolean isInHeap(@Nullable String bean) {
        return bean != null
                && context.containsBean(bean)
                && HeapManagers.includes(context.getBean(bean, CacheManager.class));
    }

    private static String cause(LocalManager local) {
        String manager = "the cache manager " + local.cacheManager() + " (" + local.type() + ")";
        String evictions = local.type().equals(JCACHE)
                ? "The starter cannot tell whether the JCache provider of " + manager
                        + " is local. If it is, its evictions"
                : "Evictions from " + manager;
        return evictions + " stay on this node, so other nodes keep stale values.";
    }

    private static String fix(LocalManager local) {
        return local.reason() + ". If its caches are shared, or meant to be local, acknowledge this problem: add '"
                + ProblemCode.EVICTIONS_LOCAL.id() + ":" + local.cacheManager()
                + "' to barrel.p2p.problems.acknowledged."
                + " If that holds for all caches, set barrel.p2p.cache.enabled=false.";
    }

    List<LocalManager> find() {
        List<LocalManager> found = new ArrayList<>();
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        // A manager that is wrapped may be a bean too.
        caches.managers().forEach(manager -> skip(manager, seen));
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        for (String name : beans.getBeanNamesForType(CacheManager.class)) {
            // Others are internal to a library, such as that of Spring Cloud's load balancer.
            boolean injectable = !beans.containsBeanDefinition(name)
                    || beans.getBeanDefinition(name).isAutowireCandidate();
            if (injectable && beans.getBean(name) instanceof CacheManager manager) {
                inspect(name, manager, WrappingPostProcessor.canWrap(beans, name, manager), seen, found);
            }
        }
        // A CachingConfigurer may give one that is not a bean.
        context.getBeansOfType(CacheAspectSupport.class)
                .values()
                .forEach(aspect -> delegates(aspect.getCacheResolver())
                        .forEach(manager ->
                                inspect("of the CachingConfigurer or CacheResolver", manager, false, seen, found)));
        return found;
    }

    private static void skip(CacheManager manager, Set<Object> seen) {
        if (seen.add(manager)) {
            delegates(manager).forEach(delegate -> skip(delegate, seen));
        }
    }

    private void inspect(
            String name, CacheManager proxy, boolean wrappable, Set<Object> seen, List<LocalManager> found) {
        Object manager = AopProxyUtils.getSingletonTarget(proxy) instanceof CacheManager target ? target : proxy;
        if (!seen.add(manager) || !mayBeLocal(manager)) {
            return;
        }
        List<CacheManager> delegates = delegates(manager);
        delegates.forEach(delegate -> inspect(name, delegate, wrappable, seen, found));
        if (delegates.isEmpty()) {
            found.add(new LocalManager(name, manager.getClass().getName(), reason(wrappable)));
        }
    }

    static boolean mayBeLocal(Object manager) {
        return !(manager instanceof NodeCaches || manager instanceof NoOpCacheManager || isShared(manager));
    }

    /** Whether a cache manager, a cache or a native cache is known to be shared by all nodes. */
    static boolean isShared(Object store) {
        return Stream.<Class<?>>iterate(store.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> SHARED.stream().anyMatch(type.getName()::startsWith));
    }

    /** Composite and transaction-aware managers, resolvers and tracing decorators do not expose their delegates. */
    static List<CacheManager> delegates(@Nullable Object owner) {
        List<CacheManager> delegates = new ArrayList<>();
        if (owner != null) {
            ReflectionUtils.doWithFields(
                    owner.getClass(),
                    field -> {
                        Object value = field.get(owner);
                        Collection<?> values = value instanceof Collection<?> all ? all : Collections.singleton(value);
                        values.stream()
                                .filter(CacheManager.class::isInstance)
                                .forEach(manager -> delegates.add((CacheManager) manager));
                    },
                    field -> field.getGenericType().getTypeName().contains("CacheManager") && field.trySetAccessible());
        }
        return delegates;
    }

    private String reason(boolean wrappable) {
        if (!enabled) {
            return "barrel.p2p.cache.enabled is false";
        }
        return wrappable && !CacheOptions.wraps(context.getEnvironment(), false)
                ? "It is not wrapped: set barrel.p2p.cache.wrap=true"
                : "It cannot be wrapped automatically, because it is not a singleton bean, has a final class or method,"
                        + " or is created before bean post-processors: use P2pCaches.wrap(manager) in its place";
    }
}
