package io.barrel.p2p.spring.boot.cache;

import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.CaffeineSpec;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizer;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizers;
import org.springframework.boot.cache.autoconfigure.CacheProperties;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.util.StringUtils;

/** The properties and beans with which Spring Boot configures its {@link CaffeineCacheManager}. */
record CaffeineSettings(
        CacheProperties properties,
        ObjectProvider<Caffeine<Object, Object>> caffeine,
        ObjectProvider<CaffeineSpec> spec,
        ObjectProvider<CacheLoader<Object, Object>> loader,
        ObjectProvider<CacheManagerCustomizer<?>> customizers) {

    /** Applies all settings to the manager that takes the place of Spring Boot's. */
    void applyAll(CaffeineCacheManager manager) {
        applyBuilder(manager, caffeine.getIfAvailable(), spec.getIfAvailable());
        loader.ifAvailable(manager::setCacheLoader);
        if (!properties.getCacheNames().isEmpty()) {
            manager.setCacheNames(properties.getCacheNames());
        }
        customize(manager);
    }

    /**
     * Applies the settings to a manager that the application constructs. The application may have several managers, so
     * no loader is applied, a bean only if it is unique, and the configured names do not exclude other caches.
     */
    void applyDefaults(CaffeineCacheManager manager) {
        applyBuilder(manager, caffeine.getIfUnique(), spec.getIfUnique());
        manager.setCacheNames(properties.getCacheNames());
        manager.setCacheNames(null);
        customize(manager);
    }

    private void applyBuilder(
            CaffeineCacheManager manager, @Nullable Caffeine<Object, Object> builder, @Nullable CaffeineSpec parsed) {
        String specification = properties.getCaffeine().getSpec();
        if (StringUtils.hasText(specification)) {
            manager.setCacheSpecification(specification);
        } else if (parsed != null) {
            manager.setCaffeineSpec(parsed);
        } else if (builder != null) {
            manager.setCaffeine(builder);
        } else {
            // Otherwise Micrometer warns of each cache that exists at the start.
            manager.setCacheSpecification("recordStats");
        }
    }

    private void customize(CaffeineCacheManager manager) {
        new CacheManagerCustomizers(customizers.orderedStream().toList()).customize(manager);
    }
}
