package com.example.bank;

import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import org.ehcache.jsr107.EhcacheCachingProvider;
import org.hibernate.cache.jcache.ConfigSettings;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** One JCache manager for Spring and Hibernate, which gets it in code. */
@Configuration
class Caches {

    /** From a new provider, so that instances in one JVM share no cache. */
    @Bean
    CacheManager ehcache() {
        CacheManager manager = new EhcacheCachingProvider().getCacheManager();
        manager.createCache("owners", new MutableConfiguration<>());
        return manager;
    }

    @Bean
    HibernatePropertiesCustomizer hibernateCache(CacheManager manager) {
        return properties -> properties.put(ConfigSettings.CACHE_MANAGER, manager);
    }
}
