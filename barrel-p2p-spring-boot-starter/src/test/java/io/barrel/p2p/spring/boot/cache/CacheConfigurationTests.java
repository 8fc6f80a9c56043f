package io.barrel.p2p.spring.boot.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Policy;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.internal.state.eviction.EvictionBus;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import io.barrel.p2p.spring.boot.cache.LocalCacheManagers.LocalManager;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.actuate.endpoint.CachesEndpoint;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizer;
import org.springframework.boot.cache.autoconfigure.CachesEndpointAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.metrics.CacheMetricsAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.cloud.loadbalancer.config.LoadBalancerCacheAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.transaction.ReactiveTransactionManager;

/** When the application gets caches whose evictions reach all nodes. */
@ExtendWith(OutputCaptureExtension.class)
class CacheConfigurationTests {

    private final MockNode mock = new MockNode();

    private final List<LinkedEvictions> nodes = LinkedEvictions.of(2);

    @BeforeEach
    void link() {
        when(mock.node.evictions()).thenReturn(nodes.get(0));
    }

    private static Cache cache(ApplicationContext context, String name) {
        return Objects.requireNonNull(context.getBean(CacheManager.class).getCache(name));
    }

    private static Policy<?, ?> policy(ApplicationContext context, String name) {
        return ((com.github.benmanes.caffeine.cache.Cache<?, ?>)
                        cache(context, name).getNativeCache())
                .policy();
    }

    private void assertEvictionsCross(ApplicationContext context) {
        nodes.get(0).sentKeys.clear();
        cache(context, "prices").get("apple", () -> 1);
        assertThat(cache(context, "prices").get("apple")).isNotNull();
        nodes.get(0).receive(new Eviction("prices", KeyHash.of("apple")));
        assertThat(cache(context, "prices").get("apple")).isNull();
        cache(context, "prices").evict("pear");
        assertThat(nodes.get(0).sentKeys).containsExactly(KeyHash.of("pear"));
        assertThat(context.getBean(P2pCaches.class).managers())
                .singleElement()
                .satisfies(manager -> assertThat(manager.caches())
                        .extracting(CachesDescriptor.Cached::cache)
                        .contains("prices"));
        assertThat(context.getBean(LocalCacheManagers.class).find()).isEmpty();
    }

    private final ApplicationContextRunner plain = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    P2pAutoConfiguration.class,
                    P2pCapabilitiesAutoConfiguration.class,
                    P2pCacheManagerAutoConfiguration.class,
                    CacheAutoConfiguration.class,
                    CacheMetricsAutoConfiguration.class))
            .withBean(BarrelP2p.class, () -> mock.node);

    private final ApplicationContextRunner runner = plain.withUserConfiguration(Caching.class);

    @Configuration(proxyBeanMethods = false)
    @EnableCaching
    static class Caching {}

    @Test
    void managerTakesThePlaceAndTheSettingsOfSpringBootsOwn() {
        AtomicReference<CaffeineCacheManager> customized = new AtomicReference<>();
        runner.withBean(MeterRegistry.class, SimpleMeterRegistry::new)
                .withBean("customizer", CacheManagerCustomizer.class, () ->
                        (CacheManagerCustomizer<CaffeineCacheManager>) customized::set)
                .withPropertyValues(
                        "spring.cache.cache-names=prices,stock",
                        "spring.cache.caffeine.spec=maximumSize=10,recordStats")
                .run(context -> {
                    P2pCacheManager manager = context.getBean("cacheManager", P2pCacheManager.class);
                    assertThat(context).hasSingleBean(CacheManager.class);
                    assertThat(customized).hasValue(manager);
                    assertThat(manager.getCacheNames()).containsExactlyInAnyOrder("prices", "stock");
                    assertThat(manager.getCache("other")).isNull();
                    Objects.requireNonNull(manager.getCache("prices")).get("apple");
                    assertThat(context.getBean(MeterRegistry.class)
                                    .get("cache.gets")
                                    .tags("cache", "prices", "result", "miss", "cache.manager", "cacheManager")
                                    .functionCounter()
                                    .count())
                            .isEqualTo(1);
                });
    }

    @Test
    void caffeineOfTheApplicationIsUsed() {
        runner.withBean("caffeine", Caffeine.class, () -> Caffeine.newBuilder().recordStats())
                .run(context -> {
                    P2pCacheManager manager = context.getBean(P2pCacheManager.class);
                    Objects.requireNonNull(manager.getCache("prices")).get("apple");
                    assertThat(manager.caches()).containsExactly(new CachesDescriptor.Cached("prices", 0L, 0L, 1L));
                });
    }

    @Test
    void managerThatSpringBootPrefersIsKeptWithAWarning(CapturedOutput output) {
        runner.withBean(
                        ConcurrentMapCache.class,
                        () -> new ConcurrentMapCache("own", new ConcurrentSkipListMap<>(), true))
                .run(context -> assertThat(context).hasSingleBean(SimpleCacheManager.class));
        assertThat(output.getOut()).containsOnlyOnce("stay on this node").contains("barrel.p2p.cache.wrap=true");
        runner.withPropertyValues("spring.cache.type=caffeine")
                .withBean(ConcurrentMapCache.class, () -> new ConcurrentMapCache("own"))
                .run(this::assertEvictionsCross);
    }

    @Test
    void managerOfTheApplicationIsNamedWhereverItIs(CapturedOutput output) {
        runner.withBean(
                        "own",
                        CacheManager.class,
                        () -> new CompositeCacheManager(
                                new NoOpCacheManager(),
                                new TransactionAwareCacheManagerProxy(new CaffeineCacheManager())))
                .run(context -> assertThat(
                                context.getBean(LocalCacheManagers.class).find())
                        .extracting(LocalManager::cacheManager, LocalManager::type)
                        .containsExactly(tuple("own", CaffeineCacheManager.class.getName())));
        assertThat(output.getOut()).containsOnlyOnce("stay on this node").contains("barrel.p2p.cache.wrap=true");
        runner.withBean(CachingConfigurer.class, () -> new CachingConfigurer() {
                    @Override
                    public CacheManager cacheManager() {
                        return new ConcurrentMapCacheManager();
                    }
                })
                .run(context -> assertThat(
                                context.getBean(LocalCacheManagers.class).find())
                        .extracting(LocalManager::type)
                        .containsExactly(ConcurrentMapCacheManager.class.getName()));
    }

    @Test
    void managerOfTheLoadBalancerIsNotTheApplications() {
        runner.withConfiguration(AutoConfigurations.of(LoadBalancerCacheAutoConfiguration.class))
                .run(context -> {
                    assertThat(context.getBeanNamesForType(CacheManager.class)).hasSize(2);
                    assertThat(context.getBean(LocalCacheManagers.class).find()).isEmpty();
                });
    }

    static Stream<CacheManager> localManagers() {
        SimpleCacheManager simple = new SimpleCacheManager();
        simple.setCaches(
                List.of(new CaffeineCache("prices", Caffeine.newBuilder().build())));
        return Stream.of(
                simple,
                new CaffeineCacheManager(),
                new ConcurrentMapCacheManager(),
                new TransactionAwareCacheManagerProxy(new CaffeineCacheManager()));
    }

    @ParameterizedTest
    @MethodSource("localManagers")
    void wrappedManagerEvictsOnAllNodes(CacheManager local) {
        runner.withInitializer(context -> ((GenericApplicationContext) context)
                        .registerBean(
                                CacheManager.class,
                                () -> context.getBean(P2pCaches.class).wrap(local)))
                .run(context -> {
                    assertEvictionsCross(context);
                    assertThat(cache(context, "prices").getNativeCache())
                            .isSameAs(Objects.requireNonNull(local.getCache("prices"))
                                    .getNativeCache());
                    context.getBean(CacheManager.class).resetCaches();
                    assertThat(nodes.get(0).published).contains(Eviction.ofAll(EvictionBus.ALL_CACHES));
                });
    }

    @Test
    void wrappedManagerMayBeABeanAndKeepsItsOwnSettings(CapturedOutput output) {
        runner.withBean("local", CaffeineCacheManager.class)
                .withInitializer(context -> ((GenericApplicationContext) context)
                        .registerBean(
                                CacheManager.class,
                                () -> context.getBean(P2pCaches.class)
                                        .wrap(context.getBean(CaffeineCacheManager.class)),
                                definition -> definition.setPrimary(true)))
                .withPropertyValues("barrel.p2p.cache.caches.prices.maximum-size=5")
                .run(context -> {
                    assertEvictionsCross(context);
                    context.getBean(CacheSettings.class)
                            .onApplicationEvent(
                                    new ApplicationReadyEvent(new SpringApplication(), new String[0], context, null));
                });
        assertThat(output.getOut())
                .containsOnlyOnce("barrel.p2p.cache.caches has no effect")
                .doesNotContain("stay on this node");
    }

    @Test
    void cacheThatIsWrappedTwiceDoesNotSendEvictionsBack() {
        runner.run(context -> {
            CacheManager twice = context.getBean(P2pCaches.class)
                    .wrap(new CompositeCacheManager(context.getBean(CacheManager.class)));
            Objects.requireNonNull(twice.getCache("prices")).get("apple", () -> 1);
            nodes.get(0).receive(new Eviction("prices", KeyHash.of("apple")));
            assertThat(cache(context, "prices").get("apple")).isNull();
            assertThat(nodes.get(0).published).isEmpty();
        });
    }

    @Test
    void managerThatTheApplicationConstructsHasTheSettings() {
        runner.withInitializer(context -> ((GenericApplicationContext) context)
                        .registerBean(
                                CacheManager.class,
                                () -> new TransactionAwareCacheManagerProxy(
                                        new P2pCacheManager(context.getBean(Evictions.class), null))))
                .withPropertyValues(
                        "spring.cache.cache-names=stock",
                        "spring.cache.caffeine.spec=expireAfterWrite=8s",
                        "barrel.p2p.cache.caches.stock.maximum-size=5")
                .run(context -> {
                    context.getBean(TransactionAwareCacheManagerProxy.class).resetCaches();
                    assertThat(nodes.get(0).published).contains(Eviction.ofAll(EvictionBus.ALL_CACHES));
                    assertEvictionsCross(context);
                    assertThat(policy(context, "prices")
                                    .expireAfterWrite()
                                    .orElseThrow()
                                    .getExpiresAfter())
                            .hasSeconds(8);
                    assertThat(policy(context, "stock").eviction().orElseThrow().getMaximum())
                            .isEqualTo(5);
                });
    }

    @Test
    void settingsOfOneCacheOverrideThoseOfAll() {
        runner.withPropertyValues(
                        "spring.cache.caffeine.spec=maximumSize=10, expireAfterWrite=8s,recordStats",
                        "barrel.p2p.cache.caches.shop.Prices.expire-after-write=1500ms",
                        "barrel.p2p.cache.caches.shop.Prices.expire-after-access=2d")
                .withBean(CacheLoader.class, () -> key -> "loaded")
                .run(context -> {
                    Policy<?, ?> own = policy(context, "shop.Prices");
                    assertThat(own.expireAfterWrite().orElseThrow().getExpiresAfter())
                            .hasMillis(1500);
                    assertThat(own.expireAfterAccess().orElseThrow().getExpiresAfter())
                            .hasDays(2);
                    assertThat(own.eviction().orElseThrow().getMaximum()).isEqualTo(10);
                    assertThat(own.isRecordingStats()).isTrue();
                    assertThat(cache(context, "shop.Prices").get("apple", String.class))
                            .isEqualTo("loaded");
                    assertThat(policy(context, "stock").expireAfterAccess()).isEmpty();
                });
        runner.withPropertyValues("barrel.p2p.cache.caches.prices.maximum-size=-1")
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("negative"));
    }

    @Test
    void builderThatDoesNotApplyIsNamed(CapturedOutput output) {
        runner.withBean("caffeine", Caffeine.class, () -> Caffeine.newBuilder().recordStats())
                .withPropertyValues("barrel.p2p.cache.caches.prices.maximum-size=5")
                .run(context -> assertThat(policy(context, "prices").eviction()).isPresent());
        assertThat(output.getOut()).containsOnlyOnce("Caffeine builder do not apply");
    }

    @Test
    void endpointOfSpringBootClearsCachesThatThisNodeHasNotUsed() {
        runner.withConfiguration(AutoConfigurations.of(CachesEndpointAutoConfiguration.class))
                .withPropertyValues("management.endpoints.web.exposure.include=caches")
                .run(context -> context.getBean(CachesEndpoint.class).clearCaches());
        assertThat(nodes.get(0).published).containsExactly(Eviction.ofAll(EvictionBus.ALL_CACHES));
    }

    @Test
    void cachesWithoutSettingsRecordTheStatisticsThatMicrometerExpects() {
        runner.run(context -> assertThat(context.getBean(P2pCacheManager.class).getCache("prices"))
                .isInstanceOfSatisfying(
                        CaffeineCache.class,
                        cache -> assertThat(cache.getNativeCache().policy().isRecordingStats())
                                .isTrue()));
    }

    @Test
    void reactiveTransactionsGetAWarning(CapturedOutput output) {
        ApplicationContextRunner reactive = runner.withBean("r2dbc", ReactiveTransactionManager.class, () -> mock());
        reactive.run(this::assertEvictionsCross);
        reactive.withPropertyValues("barrel.p2p.cache.enabled=false")
                .run(context -> assertThat(context).hasNotFailed());
        assertThat(output.getOut())
                .containsOnlyOnce("reactive-transactions: Caches do not see the reactive transactions of r2dbc");
    }

    @Test
    void evictionsStayLocalOnRequest(CapturedOutput output) {
        runner.withPropertyValues("barrel.p2p.cache.enabled=false").run(context -> {
            assertThat(context).hasSingleBean(CaffeineCacheManager.class).doesNotHaveBean(P2pCacheManager.class);
            assertThat(context.getBean(LocalCacheManagers.class).find()).hasSize(1);
        });
        runner.withPropertyValues("barrel.p2p.enabled=false")
                .run(context -> assertThat(context)
                        .hasSingleBean(CaffeineCacheManager.class)
                        .doesNotHaveBean(P2pCacheManager.class));
        assertThat(output.getOut()).doesNotContain("stay on this node");
    }

    @Test
    void applicationWithoutCachesGetsNone() {
        plain.run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(CacheManager.class));
        for (Class<?> missing :
                new Class<?>[] {Caffeine.class, CaffeineCacheManager.class, CacheAutoConfiguration.class}) {
            new ApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(
                            P2pAutoConfiguration.class,
                            P2pCapabilitiesAutoConfiguration.class,
                            P2pCacheManagerAutoConfiguration.class))
                    .withBean(BarrelP2p.class, () -> mock.node)
                    .withBean("own", CacheManager.class, () -> mock())
                    .withUserConfiguration(Caching.class)
                    .withClassLoader(new FilteredClassLoader(missing))
                    .run(context -> assertThat(context).hasNotFailed().hasSingleBean(CacheManager.class));
        }
    }
}
