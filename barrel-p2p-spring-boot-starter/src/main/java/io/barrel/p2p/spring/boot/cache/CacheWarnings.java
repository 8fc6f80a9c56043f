package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import java.util.function.Supplier;

/** The ways in which a cache is degraded. Names types, never keys or values. Any thread. */
record CacheWarnings(Supplier<Problems> problems) {

    CacheWarnings(Problems problems) {
        this(() -> problems);
    }

    void keyIsInexact(String cache, Class<?> type) {
        problems.get()
                .raise(degraded(
                        cache,
                        "keys",
                        "has keys of " + type
                                + ", whose equals method other nodes cannot reproduce: to evict one, they evict all such keys.",
                        "Use an id as the key, or declare a CacheKeyWriter bean for that type."));
    }

    void keyFailed(String cache, Class<?> type, RuntimeException failure) {
        problems.get()
                .record(degraded(
                        cache,
                        "hashing",
                        "could not hash a key of " + type + " ("
                                + failure.getClass().getName()
                                + "): its value is not cached, and to evict it, other nodes clear that cache.",
                        "Check its CacheKeyWriter."));
    }

    void schemaDiffers(String cache, String type) {
        problems.get()
                .record(degraded(
                        cache,
                        "schema of " + type,
                        "has keys that another node hashes differently (" + type
                                + "): evicting one there clears that cache here.",
                        "Run the same release of the application on all nodes."));
    }

    void valueIsIncomparable(String cache, Class<?> type) {
        problems.get()
                .raise(degraded(
                        cache,
                        "values",
                        "has values of " + type
                                + " that nodes cannot compare: each put in code evicts the key from the other nodes.",
                        "Load with @Cacheable or Cache.get(key, loader), which evict nothing."));
    }

    void isBypassed(String cache) {
        problems.get()
                .raise(degraded(
                        cache,
                        "bypassed",
                        "has values from a read-through loader, or written to its provider directly: other nodes cannot evict them.",
                        "Add values only through the CacheManager bean, for example with Cache.get(key, loader)."));
    }

    void builderIsIgnored(String cache) {
        problems.get()
                .raise(degraded(
                        cache,
                        "builder",
                        "has settings in barrel.p2p.cache.caches, so those of the application's Caffeine builder do not apply"
                                + " to it.",
                        "To combine them, use spring.cache.caffeine.spec in place of the builder."));
    }

    private static Problem degraded(String cache, String kind, String cause, String fix) {
        return ProblemCode.CACHE_DEGRADED.warning(cache + "/" + kind, "The cache " + cache + " " + cause, fix);
    }
}
