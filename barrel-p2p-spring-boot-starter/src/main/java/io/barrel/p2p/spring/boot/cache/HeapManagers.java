package io.barrel.p2p.spring.boot.cache;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.util.ReflectionUtils;

/** Recognizes the cache managers that are certain to keep their values in the heap of this JVM. */
final class HeapManagers {

    /** By name, because an application may not have Caffeine. */
    private static final String CAFFEINE = "org.springframework.cache.caffeine.CaffeineCache";

    private static final Set<String> MANAGERS =
            Set.of(ConcurrentMapCacheManager.class.getName(), SimpleCacheManager.class.getName(), CAFFEINE + "Manager");

    private HeapManagers() {}

    /** A subclass that returns caches of its own does not count: they may be in another store, or those of a tenant. */
    static boolean includes(CacheManager manager) {
        Class<?> type = AopUtils.getTargetClass(manager);
        while (type != null && !MANAGERS.contains(type.getName()) && !returnsCaches(type) && !exposesFields(type)) {
            type = type.getSuperclass();
        }
        return type != null
                && MANAGERS.contains(type.getName())
                && manager.getCacheNames().stream().map(manager::getCache).allMatch(HeapManagers::isInHeap);
    }

    private static boolean returnsCaches(Class<?> type) {
        return Arrays.stream(ReflectionUtils.getDeclaredMethods(type))
                .map(Method::getReturnType)
                .anyMatch(Cache.class::isAssignableFrom);
    }

    /** A proxy does not have their values. */
    private static boolean exposesFields(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .anyMatch(field -> !field.isSynthetic()
                        && !Modifier.isPrivate(field.getModifiers())
                        && !Modifier.isStatic(field.getModifiers()));
    }

    private static boolean isInHeap(@Nullable Cache cache) {
        return cache != null
                && (cache.getClass().getName().equals(CAFFEINE)
                        || (cache.getClass() == ConcurrentMapCache.class
                                && cache.getNativeCache() instanceof ConcurrentHashMap));
    }
}
