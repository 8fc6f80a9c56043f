package com.example;

import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Uses what the starter does for Spring Cloud, Caffeine and ShedLock. */
@Component
@EnableCaching
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "1m")
class OptionalLibraries {

    private static final Logger log = LoggerFactory.getLogger(OptionalLibraries.class);

    private final DiscoveryClient discovery;
    private final Cache cache;
    private final AtomicInteger loads = new AtomicInteger();

    OptionalLibraries(DiscoveryClient discovery, CacheManager caches) {
        this.discovery = discovery;
        cache = caches.getCache("prices");
    }

    @Scheduled(fixedDelay = 500)
    void read() {
        log.info("Spring Cloud finds {} shops", discovery.getInstances("shop").size());
        log.info("The cache has loaded {} times", cache.get("tea", loads::incrementAndGet));
    }

    @Scheduled(fixedDelay = 2_000)
    @SchedulerLock(name = "evict")
    void evict() {
        LockAssert.assertLocked();
        log.info("ShedLock has locked");
        cache.evict("tea");
    }
}
