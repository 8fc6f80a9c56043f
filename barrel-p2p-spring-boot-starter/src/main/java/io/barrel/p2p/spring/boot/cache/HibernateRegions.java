package io.barrel.p2p.spring.boot.cache;

import static io.barrel.p2p.spring.boot.internal.local.LibraryType.HIBERNATE_CACHE;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.JPA_FACTORY;

import io.barrel.p2p.spring.boot.internal.local.LibraryType;
import java.util.Map;
import java.util.function.Predicate;
import org.springframework.context.ApplicationContext;

/**
 * Recognizes the caches that may be regions of Hibernate's second-level cache. A JCache manager lists them among
 * Spring's caches, but Hibernate writes them directly, so they stay local. Any thread.
 */
record HibernateRegions(ApplicationContext context) implements Predicate<SharedCache> {

    @Override
    public boolean test(SharedCache cache) {
        return cache.store().isJCache() && JPA_FACTORY.beans(context).anyMatch(factory -> mayWrite(factory, cache));
    }

    private static boolean mayWrite(Object factory, SharedCache cache) {
        Object regions = JPA_FACTORY.get(factory, "getCache").findAny().orElse(null);
        if (regions == null) {
            return false;
        }
        // A query may name a new region at any time.
        if (HIBERNATE_CACHE
                        .get(regions, "getDefaultQueryResultsCache")
                        .findAny()
                        .isPresent()
                && !cache.isUsed()) {
            return true;
        }
        Map<?, ?> properties =
                (Map<?, ?>) JPA_FACTORY.get(factory, "getProperties").findAny().orElseThrow();
        Object prefix = properties.get("hibernate.cache.region_prefix");
        return HIBERNATE_CACHE
                .get(regions, "getCacheRegionNames")
                .flatMap(LibraryType::elements)
                .anyMatch(name -> cache.name().equals(name) || cache.name().equals(prefix + "." + name));
    }
}
