package io.barrel.p2p.spring.boot.cache;

import static io.barrel.p2p.spring.boot.cache.CachingApplication.manager;
import static io.barrel.p2p.spring.boot.cache.CachingApplication.prices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Policy;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.state.eviction.Eviction;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ContextConsumer;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.transaction.ReactiveTransaction;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Provokes each message about caches, and applies the fixes that it names. */
@Tag("long")
@Tag("extended")
class CacheFixesTests {

    private static final String WRAP = "barrel.p2p.cache.wrap=true";

    private CachingApplication app = new CachingApplication();

    /** Starts the application anew, and returns the fixes of its problems. */
    private List<String> fixes(
            UnaryOperator<ApplicationContextRunner> setup, ContextConsumer<AssertableApplicationContext> use) {
        app = new CachingApplication();
        setup.apply(app.runner).run(context -> {
            context.getBean(CacheSettings.class)
                    .onApplicationEvent(new ApplicationReadyEvent(
                            new SpringApplication(), new String[0], context.getSourceApplicationContext(), null));
            use.accept(context);
        });
        return app.mock.problems.current().stream().map(Problem::fix).toList();
    }

    private List<String> fixes(UnaryOperator<ApplicationContextRunner> setup) {
        return fixes(setup, context -> {});
    }

    private List<String> fixesAfter(ContextConsumer<AssertableApplicationContext> use) {
        return fixes(runner -> runner.withBean(Shop.class), use);
    }

    private void assertEvictionsCross(ApplicationContext context) {
        app.assertEvictionsCross(prices(context));
    }

    @Test
    void localManagerIsWrappedByThePropertyOrDeclaredLocal() {
        String simple = "spring.cache.type=simple";
        String off = "barrel.p2p.cache.enabled=false";
        assertThat(fixes(runner -> runner.withPropertyValues(simple, "barrel.p2p.cache.wrap=false")))
                .singleElement()
                .asString()
                .contains(WRAP, off);
        assertThat(fixes(runner -> runner.withPropertyValues(simple, WRAP), this::assertEvictionsCross))
                .isEmpty();
        assertThat(fixes(runner -> runner.withPropertyValues(simple, off))).isEmpty();
    }

    static final class FinalClass extends ConcurrentMapCacheManager {}

    static class FinalMethod extends ConcurrentMapCacheManager {

        @Override
        public final void removeCache(String name) {
            super.removeCache(name);
        }
    }

    static class FinalMethodOfCache extends ConcurrentMapCacheManager {

        @Override
        public @Nullable ConcurrentMapCache getCache(String name) {
            return (ConcurrentMapCache) super.getCache(name);
        }
    }

    @Test
    void managerThatCannotBeProxiedIsWrappedByHand() {
        for (CacheManager local : List.of(new FinalClass(), new FinalMethod(), new FinalMethodOfCache())) {
            assertThat(fixes(runner -> runner.withPropertyValues(WRAP).withInitializer(manager(context -> local))))
                    .singleElement()
                    .asString()
                    .contains("P2pCaches.wrap(manager)")
                    .doesNotContain(WRAP);
            assertThat(fixes(
                            runner -> runner.withInitializer(manager(
                                    context -> context.getBean(P2pCaches.class).wrap(local))),
                            this::assertEvictionsCross))
                    .isEmpty();
        }
    }

    private static UnaryOperator<ApplicationContextRunner> configurer(
            Function<ApplicationContext, CacheManager> factory) {
        return runner -> runner.withBean(Shop.class)
                .withInitializer(context -> ((GenericApplicationContext) context)
                        .registerBean(CachingConfigurer.class, () -> new CachingConfigurer() {
                            @Override
                            public CacheManager cacheManager() {
                                return factory.apply(context);
                            }
                        }));
    }

    @Test
    void managerThatIsNoBeanIsWrappedByHand() {
        assertThat(fixes(configurer(context -> new ConcurrentMapCacheManager())))
                .singleElement()
                .asString()
                .contains("P2pCaches.wrap(manager)")
                .doesNotContain(WRAP);
        assertThat(fixes(
                        configurer(context -> context.getBean(P2pCaches.class).wrap(new ConcurrentMapCacheManager())),
                        context -> {
                            Object first = context.getBean(Shop.class).price("apple");
                            app.evictions.receive(new Eviction("prices", KeyHash.of("apple")));
                            assertThat(context.getBean(Shop.class).price("apple"))
                                    .isNotSameAs(first);
                        }))
                .isEmpty();
    }

    @Test
    void settingsWithoutEffectMoveIntoTheManager() {
        assertThat(fixes(runner -> runner.withBean(CaffeineCacheManager.class)
                        .withPropertyValues(WRAP, "barrel.p2p.cache.caches.prices.maximum-size=5")))
                .singleElement()
                .asString()
                .contains("own cache manager");
        CaffeineCacheManager configured = new CaffeineCacheManager();
        configured.setCacheSpecification("maximumSize=5");
        assertThat(fixes(
                        runner -> runner.withInitializer(manager(context -> configured))
                                .withPropertyValues(WRAP),
                        CacheFixesTests::assertHoldsFive))
                .isEmpty();
    }

    private static Policy<?, ?> policy(ApplicationContext context) {
        return ((com.github.benmanes.caffeine.cache.Cache<?, ?>) prices(context).getNativeCache()).policy();
    }

    private static void assertHoldsFive(ApplicationContext context) {
        assertThat(policy(context).eviction().orElseThrow().getMaximum()).isEqualTo(5);
    }

    @Test
    void ignoredBuilderBecomesASpecification() {
        String size = "barrel.p2p.cache.caches.prices.maximum-size=5";
        assertThat(fixes(
                        runner -> runner.withBean(
                                        Caffeine.class,
                                        () -> Caffeine.newBuilder().recordStats())
                                .withPropertyValues(size),
                        CacheFixesTests::assertHoldsFive))
                .singleElement()
                .asString()
                .contains("spring.cache.caffeine.spec");
        assertThat(fixes(
                        runner -> runner.withPropertyValues(size, "spring.cache.caffeine.spec=recordStats"),
                        context -> {
                            assertHoldsFive(context);
                            assertThat(policy(context).isRecordingStats()).isTrue();
                        }))
                .isEmpty();
    }

    @Test
    void valuesThatBypassTheManagerAreLoadedThroughIt() {
        ConcurrentMapCache provider = new ConcurrentMapCache("prices");
        UnaryOperator<ApplicationContextRunner> wrapped =
                runner -> runner.withBean(Cache.class, () -> provider).withPropertyValues(WRAP);
        assertThat(fixes(wrapped, context -> {
                    provider.put("apple", 1);
                    prices(context).get("apple");
                }))
                .singleElement()
                .asString()
                .contains("Cache.get(key, loader)");
        provider.clear();
        assertThat(fixes(wrapped, this::assertEvictionsCross)).isEmpty();
    }

    static class Product {}

    private List<String> fixesWithWriter(Function<Product, Object> writer) {
        return fixes(
                runner -> runner.withBean(CacheKeyWriter.class, () -> CacheKeyWriter.of(Product.class, writer)),
                context -> prices(context).evict(new Product()));
    }

    @Test
    void inexactKeyBecomesAnIdOrGetsAWriterThatWorks() {
        assertThat(fixesAfter(context -> prices(context).evict(new Product())))
                .singleElement()
                .asString()
                .contains("an id", "CacheKeyWriter");
        assertThat(fixesAfter(context -> prices(context).evict(7))).isEmpty();
        assertThat(fixesWithWriter(product -> product))
                .singleElement()
                .asString()
                .contains("Check its CacheKeyWriter");
        assertThat(fixesWithWriter(product -> 7)).isEmpty();
        assertThat(app.evictions.sentKeys).containsExactly(KeyHash.of("7"));
    }

    @Test
    void keysAreHashedAlikeByTheSameRelease() {
        fixesWithWriter(product -> 7);
        List<Eviction> ofWriter = app.evictions.published.subList(0, 2);
        ContextConsumer<AssertableApplicationContext> use = context -> {
            prices(context).get(new Product(), () -> 1);
            ofWriter.forEach(app.evictions::receive);
        };
        assertThat(fixesAfter(use)).singleElement().asString().contains("same release");
        assertThat(fixes(
                        runner -> runner.withBean(
                                CacheKeyWriter.class, () -> CacheKeyWriter.of(Product.class, product -> 7)),
                        use))
                .isEmpty();
    }

    static class Shop {

        /** A value that nodes cannot compare. */
        @Cacheable("prices")
        public Object price(String fruit) {
            return new Thread(fruit);
        }
    }

    @Test
    void incomparableValueIsLoadedInsteadOfPut() {
        assertThat(fixesAfter(context -> {
                    Cache prices = prices(context);
                    prices.get("apple");
                    prices.put("apple", new Shop().price("apple"));
                }))
                .singleElement()
                .asString()
                .contains("@Cacheable", "Cache.get(key, loader)");
        assertThat(fixesAfter(context -> {
                    context.getBean(Shop.class).price("apple");
                    prices(context).get("pear", () -> new Shop().price("pear"));
                }))
                .isEmpty();
        assertThat(app.evictions.published).isEmpty();
    }

    @Test
    void reactiveTransactionEvictsAfterItsCommitAndIsAcknowledged() {
        ReactiveTransactionManager transactions = mock();
        when(transactions.getReactiveTransaction(any())).thenReturn(Mono.just(mock(ReactiveTransaction.class)));
        UnaryOperator<ApplicationContextRunner> reactive =
                runner -> runner.withBean(ReactiveTransactionManager.class, () -> transactions);
        assertThat(fixes(reactive)).singleElement().asString().contains("after the transaction", "acknowledge");

        Problems problems = new Problems(() -> 0, List.of("guarantee_weakened:reactive-transactions"));
        when(app.mock.node.problems()).thenReturn(problems);
        reactive.apply(app.runner).run(context -> {
            Cache prices = prices(context);
            when(transactions.commit(any())).thenReturn(Mono.fromRunnable(() -> prices.get("apple", () -> "stale")));
            TransactionalOperator.create(transactions)
                    .transactional(Mono.just("update"))
                    .doOnSuccess(result -> prices.evict("apple"))
                    .block();
            verify(transactions).commit(any());
            assertThat(prices.get("apple")).isNull();
        });
        assertThat(problems.current()).isEmpty();
        assertThat(problems.acknowledged()).hasSize(1);
    }
}
