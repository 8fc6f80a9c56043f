package io.barrel.p2p.spring.boot.cache;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each warning once for each cache, or for each cache and type. Names types, never keys or values. Any thread. */
final class CacheWarnings {

    private static final Logger log = LoggerFactory.getLogger(P2pCaches.class);

    /** Names of caches may be generated. */
    private static final int MAX_WARNINGS = 1_000;

    private final Set<List<String>> logged = ConcurrentHashMap.newKeySet();

    void keyIsInexact(String cache, Class<?> type) {
        if (isFirst(cache, "inexact", "")) {
            log.atWarn()
                    .addKeyValue("cache", cache)
                    .log(
                            "The cache {} has keys of {}, whose equals method other nodes cannot reproduce: to evict"
                                    + " one, they evict all such keys. Use an id as the key, or declare a"
                                    + " CacheKeyWriter bean for that type",
                            cache,
                            type);
        }
    }

    void keyFailed(String cache, Class<?> type, RuntimeException failure) {
        if (isFirst(cache, "failed", type.getName())) {
            log.atWarn()
                    .addKeyValue("cache", cache)
                    .log(
                            "The cache {} could not hash a key of {} ({}): its value is not cached, and to evict it, other nodes clear that cache. Check its CacheKeyWriter",
                            cache,
                            type,
                            failure.getClass().getName());
        }
    }

    void schemaDiffers(String cache, String type) {
        if (isFirst(cache, "schema", type)) {
            log.atWarn()
                    .addKeyValue("cache", cache)
                    .log(
                            "The cache {} has keys that another node hashes differently ({}): until all nodes run the same release of the application, evicting one there clears that cache here",
                            cache,
                            type);
        }
    }

    void valueIsIncomparable(String cache, Class<?> type) {
        if (isFirst(cache, "value", type.getName())) {
            log.atWarn()
                    .addKeyValue("cache", cache)
                    .log(
                            "The cache {} has values of {} that nodes cannot compare: each put in code evicts the key from the other nodes. Load with @Cacheable or Cache.get(key, loader), which evict nothing",
                            cache,
                            type);
        }
    }

    void builderIsIgnored(String cache) {
        if (isFirst(cache, "builder", "")) {
            log.atWarn()
                    .addKeyValue("cache", cache)
                    .log(
                            "The cache {} has settings in barrel.p2p.cache.caches, so those of the application's Caffeine builder do not apply to it. To combine them, use spring.cache.caffeine.spec in place of the builder",
                            cache);
        }
    }

    private boolean isFirst(String cache, String cause, String type) {
        return logged.size() < MAX_WARNINGS && logged.add(List.of(cache, cause, type));
    }
}
