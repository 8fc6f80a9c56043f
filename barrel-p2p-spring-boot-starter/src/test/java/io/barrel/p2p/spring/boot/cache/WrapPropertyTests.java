package io.barrel.p2p.spring.boot.cache;

import static io.barrel.p2p.spring.boot.cache.CachingApplication.manager;
import static io.barrel.p2p.spring.boot.cache.CachingApplication.prices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.mock;

import com.github.benmanes.caffeine.cache.stats.CacheStats;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.internal.state.eviction.EvictionBus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.actuate.endpoint.CachesEndpoint;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizer;
import org.springframework.boot.cache.autoconfigure.CachesEndpointAutoConfiguration;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.cloud.loadbalancer.config.LoadBalancerCacheAutoConfiguration;

/** {@code barrel.p2p.cache.wrap}. {@code src/it/pre-release/cache-providers} has providers that displace Caffeine. */
@ExtendWith(OutputCaptureExtension.class)
@org.junit.jupiter.api.Tag("long")
class WrapPropertyTests {

    private final CachingApplication app = new CachingApplication();
    private final ApplicationContextRunner runner = app.runner.withPropertyValues("barrel.p2p.cache.wrap=true");
    private final ApplicationContextRunner simple =
            runner.withPropertyValues("spring.cache.type=simple", "spring.cache.cache-names=prices");

    @Test
    void managerOfSpringBootKeepsItsClassAndCustomizers(CapturedOutput output) {
        simple.withBean(CacheManagerCustomizer.class, () -> (CacheManagerCustomizer<ConcurrentMapCacheManager>)
                        manager -> manager.setAllowNullValues(false))
                .run(context -> {
                    ConcurrentMapCacheManager manager =
                            context.getBean("cacheManager", ConcurrentMapCacheManager.class);
                    assertThat(context).hasSingleBean(CacheManager.class);
                    assertThat(manager.isAllowNullValues()).isFalse();
                    app.assertEvictionsCross(Objects.requireNonNull(manager.getCache("prices")));
                });
        assertThat(output.getOut()).doesNotContain("WARN");
    }

    @Test
    void managerOfCacheBeansIsWrapped() {
        runner.withBean(ConcurrentMapCache.class, () -> new ConcurrentMapCache("prices"))
                .run(context -> {
                    assertThat(context).hasSingleBean(SimpleCacheManager.class);
                    app.assertEvictionsCross(prices(context));
                });
    }

    static Stream<Object> ownManagers() {
        return Stream.of(
                new CaffeineCacheManager(),
                new CompositeCacheManager(new ConcurrentMapCacheManager("stock"), new CaffeineCacheManager()),
                new TransactionAwareCacheManagerProxy(new CaffeineCacheManager()),
                new ProxyFactory(new ConcurrentMapCacheManager()).getProxy());
    }

    @ParameterizedTest
    @MethodSource("ownManagers")
    void managerOfTheApplicationIsWrapped(CacheManager own) {
        runner.withInitializer(manager(context -> own)).run(context -> {
            app.assertEvictionsCross(prices(context));
            assertThat(context.getBean(LocalCacheManagers.class).find()).isEmpty();
        });
    }

    @Test
    void managerAroundAWrappedBeanSendsOnceAndResetsItsCaches() {
        runner.withBean(ConcurrentMapCacheManager.class)
                .withInitializer(manager(context ->
                        new TransactionAwareCacheManagerProxy(context.getBean(ConcurrentMapCacheManager.class))))
                .run(context -> {
                    app.assertEvictionsCross(prices(context));
                    assertThat(prices(context)).as("not deferred by Spring").isInstanceOf(CacheHandle.class);
                    prices(context).put("apple", 1);
                    context.getBean(CacheManager.class).resetCaches();
                    assertThat(prices(context).get("apple")).isNull();
                });
    }

    static class Shop {

        @Cacheable("prices")
        public int price(String fruit) {
            return 1;
        }

        @CachePut("prices")
        public int reprice(String fruit) {
            return 2;
        }
    }

    @Test
    void annotatedLoadSendsNothingAndAnnotatedPutEvicts() {
        simple.withBean(Shop.class).run(context -> {
            context.getBean(Shop.class).price("apple");
            assertThat(app.evictions.published).isEmpty();
            context.getBean(Shop.class).reprice("apple");
            assertThat(app.evictions.published).containsExactly(new Eviction("prices", KeyHash.of("apple")));
        });
    }

    abstract static class ProviderCache implements Cache {}

    /** Declared as the manager of Cache2k is. */
    static class Covariant implements CacheManager {

        private final ProviderCache prices = mock(ProviderCache.class, delegatesTo(new ConcurrentMapCache("prices")));

        @Override
        public ProviderCache getCache(String name) {
            return prices;
        }

        @Override
        public Collection<String> getCacheNames() {
            return List.of("prices");
        }
    }

    @Test
    void managerThatDeclaresItsCacheClassReturnsThat() {
        runner.withBean(Covariant.class).withBean(Shop.class).run(context -> {
            context.getBean(Shop.class).price("fig");
            assertThat(app.evictions.published).isEmpty();
            ProviderCache prices = context.getBean(Covariant.class).getCache("prices");
            assertThat(prices.getNativeCache()).isEqualTo(Map.of("fig", 1));
            app.assertEvictionsCross(prices);
        });
    }

    @Test
    void managersThatNeedNoWrapperGetNone() {
        runner.withConfiguration(AutoConfigurations.of(LoadBalancerCacheAutoConfiguration.class))
                .run(context -> assertThat(
                                context.getBeansOfType(CacheManager.class).values())
                        .hasSize(2)
                        .noneMatch(AopUtils::isAopProxy));
        runner.withBean(NoOpCacheManager.class)
                .run(context ->
                        assertThat(context.getBean(CacheManager.class)).isExactlyInstanceOf(NoOpCacheManager.class));
    }

    @Test
    void evictionsStayLocalOnRequest() {
        for (String off : List.of("barrel.p2p.cache.enabled=false", "barrel.p2p.enabled=false")) {
            simple.withPropertyValues(off)
                    .run(context -> assertThat(context.getBean(CacheManager.class))
                            .isExactlyInstanceOf(ConcurrentMapCacheManager.class));
        }
    }

    @Test
    void endpointOfSpringBootListsAndClearsWrappedCaches() {
        simple.withConfiguration(AutoConfigurations.of(CachesEndpointAutoConfiguration.class))
                .withPropertyValues("management.endpoints.web.exposure.include=caches")
                .run(context -> {
                    CachesEndpoint endpoint = context.getBean(CachesEndpoint.class);
                    assertThat(endpoint.caches().getCacheManagers()).containsOnlyKeys("cacheManager");
                    endpoint.clearCaches();
                    assertThat(app.evictions.published)
                            .contains(Eviction.ofAll("prices"), Eviction.ofAll(EvictionBus.ALL_CACHES));
                });
    }

    static class MapMeters implements CacheMeterBinderProvider<ConcurrentMapCache> {

        @Override
        public MeterBinder getMeterBinder(ConcurrentMapCache cache, Iterable<Tag> tags) {
            return registry -> registry.gauge("cache.size", tags, cache.getNativeCache(), Map::size);
        }
    }

    @Test
    void loadOfASynchronizedMethodCountsInTheStatisticsOfCaffeine() {
        CaffeineCacheManager own = new CaffeineCacheManager();
        own.setCacheSpecification("recordStats");
        app.runner.withInitializer(manager(context -> own)).run(context -> {
            prices(context).get("apple", () -> 1);
            prices(context).get("apple", () -> 2);

            CacheStats stats =
                    ((CaffeineCache) prices(context)).getNativeCache().stats();
            assertThat(List.of(stats.loadCount(), stats.missCount(), stats.hitCount()))
                    .containsOnly(1L);
        });
    }

    @Test
    void cacheMayHaveAnyName() {
        simple.withPropertyValues("spring.cache.cache-names=").run(context -> {
            for (String name : List.of("", "a\tb", "x".repeat(500))) {
                Cache cache = Objects.requireNonNull(
                        context.getBean(CacheManager.class).getCache(name));
                cache.put("apple", 1);

                assertThat(cache.getName()).isEqualTo(name);
                assertThat(cache.evictIfPresent("apple")).isTrue();
            }
        });
    }

    static class ManagerWithAField extends ConcurrentMapCacheManager {
        final String region = String.valueOf("north");
    }

    @Test
    void subclassKeepsItsFields() {
        app.runner
                .withInitializer(manager(context -> new ManagerWithAField()))
                .run(context -> assertThat(context.getBean(ManagerWithAField.class).region)
                        .isEqualTo("north"));
    }

    @Test
    void cacheKeepsTheMetersOfItsProviderHoweverItIsWrapped() {
        ApplicationContextRunner byHand = app.runner.withInitializer(
                manager(context -> context.getBean(P2pCaches.class).wrap(new ConcurrentMapCacheManager("prices"))));
        for (ApplicationContextRunner wrapped : List.of(simple, byHand)) {
            wrapped.withBean(MeterRegistry.class, SimpleMeterRegistry::new)
                    .withBean(MapMeters.class)
                    .run(context -> {
                        prices(context).put("apple", 1);
                        assertThat(context.getBean(MeterRegistry.class)
                                        .get("cache.size")
                                        .tag("name", "prices")
                                        .gauge()
                                        .value())
                                .isOne();
                    });
        }
    }
}
