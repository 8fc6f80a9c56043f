package io.barrel.p2p.spring.boot.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.when;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import java.util.Objects;
import java.util.function.Function;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.metrics.CacheMetricsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** An application with caching on a mock node. */
final class CachingApplication {

    final MockNode mock = new MockNode();
    final LinkedEvictions evictions = LinkedEvictions.of(1).get(0);

    final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    P2pAutoConfiguration.class,
                    P2pCapabilitiesAutoConfiguration.class,
                    P2pCacheManagerAutoConfiguration.class,
                    CacheAutoConfiguration.class,
                    CacheMetricsAutoConfiguration.class))
            .withBean(BarrelP2p.class, () -> mock.node)
            .withUserConfiguration(Caching.class);

    @EnableCaching
    static class Caching {}

    CachingApplication() {
        when(mock.node.evictions()).thenReturn(evictions);
    }

    /** Defines the primary cache manager from other beans. */
    static ApplicationContextInitializer<ConfigurableApplicationContext> manager(
            Function<ApplicationContext, CacheManager> factory) {
        return context -> ((GenericApplicationContext) context)
                .registerBean(
                        "own",
                        CacheManager.class,
                        () -> factory.apply(context),
                        definition -> definition.setPrimary(true));
    }

    static Cache prices(ApplicationContext context) {
        return Objects.requireNonNull(context.getBean(CacheManager.class).getCache("prices"));
    }

    /** Asserts that the cache {@code prices} receives evictions, and sends each of its own once. */
    void assertEvictionsCross(Cache prices) {
        evictions.sentKeys.clear();
        prices.get("apple", () -> 1);
        assertThat(prices.get("apple")).isNotNull();
        evictions.receive(new Eviction("prices", KeyHash.of("apple")));
        assertThat(prices.get("apple")).isNull();
        prices.evict("pear");
        assertThat(evictions.sentKeys).containsExactly(KeyHash.of("pear"));
    }
}
