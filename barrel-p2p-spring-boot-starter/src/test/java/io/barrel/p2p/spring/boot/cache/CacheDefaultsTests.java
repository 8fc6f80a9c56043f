package io.barrel.p2p.spring.boot.cache;

import static io.barrel.p2p.spring.boot.cache.CachingApplication.manager;
import static io.barrel.p2p.spring.boot.cache.CachingApplication.prices;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** Which managers are wrapped unasked, and how long values stay that nobody evicts. */
@Tag("long")
class CacheDefaultsTests {

    private static final String SIMPLE = "spring.cache.type=simple";

    private final CachingApplication app = new CachingApplication();
    private final ApplicationContextRunner runner = app.runner;

    static Stream<CacheManager> managersInTheHeap() {
        SimpleCacheManager fixed = new SimpleCacheManager();
        fixed.setCaches(
                List.of(new CaffeineCache("prices", Caffeine.newBuilder().build())));
        return Stream.of(
                new ConcurrentMapCacheManager(), new CaffeineCacheManager(), new CaffeineCacheManager() {}, fixed);
    }

    @ParameterizedTest
    @MethodSource("managersInTheHeap")
    void managerInTheHeapIsWrappedAndKeepsItsTypes(CacheManager own) {
        runner.withInitializer(manager(context -> own)).run(context -> {
            app.assertEvictionsCross(prices(context));
            assertThat(context.getBean(CacheManager.class)).isInstanceOf(own.getClass());
            assertThat(own.getCache("prices"))
                    .isExactlyInstanceOf(prices(context).getClass().getSuperclass());
            assertThat(context.getBean(LocalCacheManagers.class).find()).isEmpty();
        });
    }

    @Test
    void nodeMayNeedABeanThatUsesTheCacheManager() {
        new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(P2pAutoConfiguration.class, P2pCapabilitiesAutoConfiguration.class))
                .withBean(CacheManager.class, ConcurrentMapCacheManager::new)
                .withInitializer(context -> ((GenericApplicationContext) context).registerBean(BarrelP2p.class, () -> {
                    prices(context).evict("apple");
                    return app.mock.node;
                }))
                .run(context -> {
                    assertThat(app.evictions.sentKeys).containsExactly(KeyHash.of("apple"));
                    app.assertEvictionsCross(prices(context));
                });
    }

    @Test
    void asynchronousLoaderDoesNotBlockAndItsValueCanBeEvicted() {
        CompletableFuture<Object> price = new CompletableFuture<>();
        CaffeineCacheManager own = new CaffeineCacheManager();
        own.setAsyncCacheLoader((key, executor) -> price);
        own.setAsyncCacheMode(true);
        runner.withInitializer(manager(context -> own)).run(context -> {
            CompletableFuture<?> loading = prices(context).retrieve("apple");
            assertThat(loading).isNotDone();
            price.complete(1);
            assertThat(loading).isCompleted();

            app.evictions.receive(new Eviction("prices", KeyHash.of("apple")));
            assertThat(((CaffeineCache) prices(context)).getNativeCache().asMap())
                    .isEmpty();
        });
    }

    static class PerTenant extends ConcurrentMapCacheManager {

        @Override
        protected Cache createConcurrentMapCache(String name) {
            return new ConcurrentMapCache("tenant:" + name);
        }
    }

    static Stream<CacheManager> otherManagers() {
        return Stream.of(new PerTenant(), new CompositeCacheManager(new ConcurrentMapCacheManager()));
    }

    @ParameterizedTest
    @MethodSource("otherManagers")
    void otherManagerIsReported(CacheManager own) {
        runner.withInitializer(manager(context -> own)).run(context -> {
            assertThat(context.getBean(CacheManager.class)).isSameAs(own);
            assertThat(context.getBean(LocalCacheManagers.class).find()).hasSize(1);
        });
    }

    @ParameterizedTest
    @CsvSource({"barrel.p2p.cache.wrap=false", "barrel.p2p.problems.acknowledged=evictions_local:cacheManager"})
    void managerStaysLocalOnRequest(String setting) {
        runner.withPropertyValues(SIMPLE, setting)
                .run(context -> assertThat(context.getBean(CacheManager.class))
                        .isExactlyInstanceOf(ConcurrentMapCacheManager.class));
    }

    @ParameterizedTest
    @CsvSource({
        "spring.cache.type=caffeine, PT10M",
        "spring.cache.caffeine.spec=expireAfterAccess=1h, PT10M",
        "spring.cache.caffeine.spec=expireAfterWrite=1h, PT1H",
        "barrel.p2p.cache.caches.prices.maximum-size=5, PT10M",
        "barrel.p2p.cache.caches.prices.expire-after-write=2h, PT2H"
    })
    void cacheOfTheStarterExpires(String setting, Duration expected) {
        runner.withPropertyValues(setting).run(context -> {
            assertThat(((CaffeineCache) prices(context))
                            .getNativeCache()
                            .policy()
                            .expireAfterWrite())
                    .hasValueSatisfying(
                            expiry -> assertThat(expiry.getExpiresAfter()).isEqualTo(expected));
            assertThat(minutesUntilCleared(context)).isEqualTo(60);
        });
    }

    @Test
    void wrappedCacheIsClearedEveryTenMinutesAtVaryingTimes() {
        runner.withPropertyValues(SIMPLE).run(context -> {
            Set<Integer> periods = new HashSet<>();
            for (int round = 0; round < 50; round++) {
                periods.add(minutesUntilCleared(context));
            }
            assertThat(periods).isSubsetOf(8, 9, 10).hasSizeGreaterThan(1);
            assertThat(app.evictions.published).isEmpty();
        });
    }

    @Test
    void wrappedCacheMayHaveALongerExpiry() {
        runner.withPropertyValues(SIMPLE, "barrel.p2p.cache.caches.prices.expire-after-write=365d")
                .run(context -> assertThat(minutesUntilCleared(context)).isEqualTo(60));
    }

    @Test
    void builderOfTheApplicationIsNotChanged() {
        Caffeine<Object, Object> builder = Caffeine.newBuilder();
        runner.withBean(Caffeine.class, () -> builder)
                .run(context -> assertThat(minutesUntilCleared(context)).isBetween(8, 10));
        assertThat(builder.build().policy().expireAfterWrite()).isEmpty();
    }

    @Test
    void cacheWithAVariableExpiryIsNotCleared() {
        runner.withBean(
                        Caffeine.class,
                        () -> Caffeine.newBuilder().expireAfter(Expiry.creating((key, value) -> Duration.ofDays(1))))
                .run(context -> assertThat(minutesUntilCleared(context)).isEqualTo(60));
    }

    /** At most 60. Only the node's clock advances, and not Caffeine's. */
    private int minutesUntilCleared(ApplicationContext context) {
        prices(context).get("apple", () -> 1);
        int minutes = 0;
        for (; minutes < 60 && prices(context).get("apple") != null; minutes++) {
            app.evictions.now += 60_000;
        }
        return minutes;
    }
}
