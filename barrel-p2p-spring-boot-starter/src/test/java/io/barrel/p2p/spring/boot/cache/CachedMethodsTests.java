package io.barrel.p2p.spring.boot.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Mono;

/** Annotated methods on two nodes with one database. */
class CachedMethodsTests {

    private final List<LinkedEvictions> nodes = LinkedEvictions.of(2);
    private final Map<String, String> database = new ConcurrentHashMap<>(Map.of("apple", "1.20"));

    @AutoClose
    private final AnnotationConfigApplicationContext one = start(nodes.get(0));

    @AutoClose
    private final AnnotationConfigApplicationContext two = start(nodes.get(1));

    private final Prices here = one.getBean(Prices.class);
    private final Prices there = two.getBean(Prices.class);

    private AnnotationConfigApplicationContext start(LinkedEvictions node) {
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.register(Caching.class);
        context.registerBean(P2pCacheManager.class, () -> new P2pCacheManager(node, null));
        context.registerBean(Prices.class, () -> new Prices(database));
        context.refresh();
        return context;
    }

    @Test
    void loadsAreNotBroadcast() {
        assertThat(here.price("apple")).isEqualTo("1.20");
        assertThat(there.price("apple")).isEqualTo("1.20");
        database.put("apple", "1.30");
        assertThat(here.price("apple")).isEqualTo("1.20");
        assertThat(there.price("apple")).isEqualTo("1.20");
        assertThat(nodes).allSatisfy(node -> assertThat(node.sentKeys).isEmpty());
    }

    @Test
    void evictionsAndChangesReachTheOtherNode() {
        here.price("apple");
        there.remove("apple");
        assertThat(here.price("apple")).isNull();
        there.change("apple", "1.40");
        assertThat(here.price("apple")).isEqualTo("1.40");
        database.put("apple", "1.50");
        there.changeAll();
        assertThat(here.price("apple")).isEqualTo("1.50");
    }

    @Test
    void keysOfSeveralParametersAreTheSameOnAllNodes() {
        assertThat(here.price("apple", 2)).isEqualTo("2 × 1.20");
        database.put("apple", "1.30");
        there.forget("apple", 3);
        assertThat(here.price("apple", 2)).isEqualTo("2 × 1.20");
        there.forget("apple", 2);
        assertThat(here.price("apple", 2)).isEqualTo("2 × 1.30");
    }

    @Test
    void methodsMayBeAsynchronous() {
        assertThat(here.later("apple")).isCompletedWithValue("1.20");
        assertThat(here.mono("apple").block()).isEqualTo("1.20");
        database.put("apple", "1.30");
        assertThat(here.later("apple")).isCompletedWithValue("1.20");
        assertThat(here.mono("apple").block()).isEqualTo("1.20");
        assertThat(nodes.get(0).sentKeys).isEmpty();
        there.changeAll();
        assertThat(here.later("apple")).isCompletedWithValue("1.30");
        assertThat(here.mono("apple").block()).isEqualTo("1.30");
        assertThat(here.inStep("apple")).isCompletedWithValue("1.30");
    }

    @Test
    void valueThatWasReadBeforeAnEvictionIsNotKept() {
        assertThat(here.priceWhile("apple", () -> there.change("apple", "1.30")))
                .isEqualTo("1.20");
        assertThat(here.price("apple")).isEqualTo("1.30");
    }

    @Test
    void changesThatOverlapLeaveNoOverwrittenValue() {
        here.changeWhile("apple", "1.30", () -> there.change("apple", "1.40"));
        assertThat(here.price("apple")).isEqualTo("1.40");
        assertThat(there.price("apple")).isEqualTo("1.40");
    }

    @Test
    void changeAfterAnotherOneIsKept() {
        there.change("apple", "1.30");
        here.change("apple", "1.40");
        database.clear();
        assertThat(here.price("apple")).isEqualTo("1.40");
    }

    @Configuration(proxyBeanMethods = false)
    @EnableCaching
    static class Caching {}

    static class Prices {

        private final Map<String, String> database;

        Prices(Map<String, String> database) {
            this.database = database;
        }

        @Cacheable("prices")
        public @Nullable String price(String fruit) {
            return database.get(fruit);
        }

        @Cacheable(cacheNames = "prices", key = "#fruit")
        public @Nullable String priceWhile(String fruit, Runnable meanwhile) {
            String price = database.get(fruit);
            meanwhile.run();
            return price;
        }

        @Cacheable("prices")
        public String price(String fruit, int count) {
            return count + " × " + database.get(fruit);
        }

        @CacheEvict("prices")
        public void forget(String fruit, int count) {}

        @CacheEvict("prices")
        public void remove(String fruit) {
            database.remove(fruit);
        }

        @CachePut(cacheNames = "prices", key = "#fruit")
        public String change(String fruit, String price) {
            database.put(fruit, price);
            return price;
        }

        @CachePut(cacheNames = "prices", key = "#fruit")
        public String changeWhile(String fruit, String price, Runnable meanwhile) {
            database.put(fruit, price);
            meanwhile.run();
            return price;
        }

        @CacheEvict(
                cacheNames = {"prices", "later", "mono"},
                allEntries = true)
        public void changeAll() {}

        @Cacheable("later")
        public CompletableFuture<String> later(String fruit) {
            return CompletableFuture.completedFuture(database.get(fruit));
        }

        @Cacheable(cacheNames = "step", sync = true)
        public CompletableFuture<String> inStep(String fruit) {
            return CompletableFuture.completedFuture(database.get(fruit));
        }

        @Cacheable("mono")
        public Mono<String> mono(String fruit) {
            return Mono.fromSupplier(() -> database.get(fruit));
        }
    }
}
