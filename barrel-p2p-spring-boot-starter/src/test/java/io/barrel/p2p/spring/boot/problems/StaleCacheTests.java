package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;

/** Applications without settings for caches stop serving a title whose row has changed. */
@Tag("long")
class StaleCacheTests {

    private static final Duration SETTLE = Duration.ofSeconds(30);
    private static final String SIMPLE = "spring.cache.type=simple";

    @AutoClose
    private final VirtualCluster cluster;

    private final AtomicReference<String> row = new AtomicReference<>("old");

    StaleCacheTests(@TempDir Path directory) {
        cluster = new VirtualCluster(directory);
    }

    @Test
    void nodeIsKilledBeforeItEvicts() {
        Instance killed = add("a").start();
        Instance other = cached(add("b").start());

        row.set("new");
        killed.crash();
        cluster.advance(SETTLE);

        assertThat(title(other)).isEqualTo("new");
    }

    @Test
    void crashInAnotherScopeClearsNothing() {
        Instance killed = add("a").start("barrel.p2p.scope=billing");
        add("b").start("barrel.p2p.scope=shop");
        Instance other = cached(add("c").start("barrel.p2p.scope=shop"));

        row.set("new");
        killed.crash();
        cluster.advance(SETTLE);

        assertThat(title(other)).isEqualTo("old");
    }

    @Test
    void simpleManagerAndOwnCaffeineManagerShareEvictions() {
        Instance simple = add("a").start(SIMPLE);
        Instance own = cached(
                add("b").sources(Caching.class, CaffeineCacheManager.class).start());

        simple.bean(Titles.class).rename(7, "new");
        cluster.advance(Duration.ofSeconds(1));

        assertThat(title(own)).isEqualTo("new");
    }

    @Test
    void nodesThatShareOnlyTheTables() {
        VirtualDatabase database = cluster.newDatabase();
        Instance first = add("a").database(database).start();
        Instance second = add("b").database(database);
        cluster.isolate(second);
        cached(second.start());
        title(first);

        row.set("new");
        cluster.advance(Duration.ofMillis(2_100));

        assertThat(title(first)).isEqualTo("new");
        assertThat(title(second)).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"caffeine", "simple"})
    void requestThatRunsBeforeTheLoopHasResumed(String type) {
        Instance first = add("a").start();
        Instance paused = cached(add("b").start("spring.cache.type=" + type));

        paused.host.pause();
        first.bean(Titles.class).rename(7, "new");
        cluster.advance(Duration.ofSeconds(10));

        // Caffeine notices a pause by the real clock.
        await().untilAsserted(() -> assertThat(title(paused)).isEqualTo("new"));
        paused.host.resume();
        assertCachesAgain(paused);
    }

    @Test
    void isolatedNode() {
        Instance first = add("a").start();
        Instance isolated = cached(add("b").start());
        cluster.isolate(isolated);
        cluster.advance(SETTLE);
        title(isolated);

        first.bean(Titles.class).rename(7, "new");
        cluster.advance(Duration.ofMillis(2_100));

        assertThat(title(isolated)).isEqualTo("new");
        cluster.network.heal();
        assertCachesAgain(isolated);
    }

    @Test
    void nodeThatHasLeftAndGoesOnServing() {
        Instance first = add("a").start();
        Instance left = cached(add("b").start());
        cluster.join(left.node().membership().leave());

        first.bean(Titles.class).rename(7, "new");
        cluster.advance(Duration.ofSeconds(4));

        assertThat(title(left)).isEqualTo("new");
    }

    @Test
    void releaseEvictsAnotherKey() {
        Instance first = add("a").start(SIMPLE, "barrel.p2p.cache.wrap=true");
        Instance other = cached(add("b").start(SIMPLE, "barrel.p2p.cache.wrap=true"));

        first.bean(Titles.class).rename(7, "en", "new");
        cluster.advance(Duration.ofMinutes(10));

        assertThat(title(other)).isEqualTo("new");
    }

    @Test
    void warmUpOfAStartingNodeKeepsTheEqualValuesOfTheOthers() {
        Instance first = add("a").sources(Caching.class, WarmUp.class).start();
        Instance second = add("b").sources(Caching.class, WarmUp.class).start();
        cluster.advance(SETTLE);

        assertThat(List.of(first, second))
                .allSatisfy(instance -> assertThat(title(instance)).isEqualTo("warm"));
    }

    @Test
    void lastNodeCachesAgainOnceTheTablesListNoOther() {
        VirtualDatabase database = cluster.newDatabase();
        Instance last = add("a").database(database).start();
        Instance lost = add("b").database(database).start();
        cluster.advance(SETTLE);
        lost.host.pause();
        cluster.advance(SETTLE);
        row.set("new");

        assertCachesAgain(last);
        lost.host.resume();
    }

    @Test
    void rollingUpdateWithADatabaseClearsNothing() {
        VirtualDatabase database = cluster.newDatabase();
        Instance stays = add("a").database(database).start();
        Instance old = add("b").database(database).start();
        for (int release = 0; release < 3; release++) {
            Instance next = add("b" + release).database(database).start();
            cluster.advance(Duration.ofSeconds(5));
            old.stop();
            old = next;
        }
        old.stop();
        cluster.advance(SETTLE.multipliedBy(10));

        assertThat(stays.bean(MeterRegistry.class)
                        .get("barrel.p2p.cache.emptied")
                        .functionCounter()
                        .count())
                .isZero();
    }

    private void assertCachesAgain(Instance instance) {
        cluster.advance(SETTLE.multipliedBy(4));
        title(instance);
        row.set("newer");
        cluster.advance(SETTLE);
        assertThat(title(instance)).isEqualTo("new");
    }

    private Instance add(String name) {
        return cluster.add(name)
                .sources(Caching.class)
                .beans(beans -> beans.registerBean(Titles.class, () -> new Titles(row)));
    }

    private Instance cached(Instance instance) {
        cluster.advance(SETTLE);
        assertThat(title(instance)).isEqualTo("old");
        return instance;
    }

    private static String title(Instance instance) {
        return instance.bean(Titles.class).title(7);
    }

    @EnableCaching
    static class Caching {}

    static class WarmUp {

        WarmUp(CacheManager caches) {
            Objects.requireNonNull(caches.getCache("titles")).put(7L, "warm");
        }
    }

    static class Titles {

        private final AtomicReference<String> row;

        Titles(AtomicReference<String> row) {
            this.row = row;
        }

        @Cacheable("titles")
        public String title(long id) {
            return String.valueOf(row.get());
        }

        @CacheEvict(cacheNames = "titles", key = "#id")
        public void rename(long id, String title) {
            row.set(title);
        }

        @CacheEvict(cacheNames = "titles", key = "{#id, #language}")
        public void rename(long id, String language, String title) {
            row.set(title);
        }
    }
}
