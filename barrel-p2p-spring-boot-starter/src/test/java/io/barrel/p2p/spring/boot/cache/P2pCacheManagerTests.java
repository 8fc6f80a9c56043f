package io.barrel.p2p.spring.boot.cache;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.internal.state.eviction.EvictionBus;
import io.barrel.p2p.spring.boot.Unprintable;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.AdditionalAnswers;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueRetrievalException;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.core.userdetails.cache.SpringCacheBasedUserCache;

/** Caches of two nodes as programs see them. */
class P2pCacheManagerTests {

    private final List<LinkedEvictions> nodes = LinkedEvictions.of(2);
    private final P2pCacheManager manager = new P2pCacheManager(nodes.get(0), null);
    private final P2pCacheManager otherManager = new P2pCacheManager(nodes.get(1), null);

    private Cache here() {
        return Objects.requireNonNull(manager.getCache("prices"));
    }

    private Cache there() {
        return Objects.requireNonNull(otherManager.getCache("prices"));
    }

    @Test
    void otherNodesKeepTheirValueOnlyIfAPutHasTheSame() {
        here().put("apple", 1);
        assertThat(there().get("apple", Integer.class)).isNull();
        there().put("apple", 1);
        assertThat(here().get("apple", Integer.class)).isEqualTo(1);

        there().evict("pear");
        assertThat(here().<Integer>get("pear", () -> 1)).isOne();
        Cache changing = there();
        assertThat(changing.get("pear")).isNull();
        changing.put("pear", 2);
        assertThat(here().get("pear")).isNull();
        assertThat(there().get("pear", Integer.class)).isEqualTo(2);
    }

    @Test
    void loadInCodeThatOverlapsAnEvictionIsNotKeptWhicheverObjectPutsIt() {
        assertThat(here().get("apple", String.class)).isNull();
        there().evict("apple");
        here().put("apple", "old");
        assertThat(here().get("apple")).isNull();

        here().evict("apple");
        here().put("apple", "new");
        assertThat(here().get("apple", String.class)).isEqualTo("new");
    }

    @Test
    void valueThatMayBeOlderThanAnotherNodesChangeIsKeptBriefly() {
        there().put("apple", "new");
        there().put("plum", "same");
        Cache cache = here();
        cache.put("apple", "old, but put late");
        cache.put("plum", "same");
        cache.put("pear", "first");
        CompletableFuture.runAsync(() -> cache.put("pear", "second")).join();
        assertThat(cache.get("apple")).isNotNull();

        CacheClock.advance(ProvisionalKeys.TIME_TO_LIVE);

        assertThat(cache.get("apple")).isNull();
        assertThat(cache.get("plum", String.class)).isEqualTo("same");
        assertThat(cache.get("pear", String.class)).isEqualTo("second");

        CacheClock.advance(CacheClock.UNKNOWN_AGE);
        cache.put("apple", "newer");
        CacheClock.advance(ProvisionalKeys.TIME_TO_LIVE);
        assertThat(cache.get("apple")).isNotNull();
    }

    @Test
    void loadThatFailsUnprintablyDoesNotHoldUpTheNext() {
        CompletableFuture<Integer> loading = new CompletableFuture<>();
        CompletableFuture<Integer> retrieved = here().retrieve("apple", () -> loading);

        loading.completeExceptionally(new Unprintable());

        assertThat(retrieved).isCompletedExceptionally();
        assertThat(here().retrieve("apple", () -> CompletableFuture.completedFuture(1)))
                .isCompletedWithValue(1);
    }

    @Test
    void cacheThatCannotBeClearedKeepsNoOtherFromIt() {
        IllegalStateException failure = new IllegalStateException("no");
        Cache broken = spy(new ConcurrentMapCache("a"));
        willThrow(failure).given(broken).invalidate();
        Cache healthy = new ConcurrentMapCache("b");
        healthy.put("apple", 1);
        LinkedEvictions node = LinkedEvictions.of(1).get(0);
        try (SharedCaches caches = new SharedCaches(node, List::of)) {
            caches.share(new CacheStore(broken), null);
            caches.share(new CacheStore(healthy), null);

            assertThatThrownBy(() -> node.receive(Eviction.ofAll(EvictionBus.ALL_CACHES)))
                    .isSameAs(failure);
        }

        assertThat(healthy.get("apple")).isNull();
    }

    @Test
    void nullThatLooksLikeAMissIsOne() {
        here().put("apple", null);
        assertThat(here().get("apple", String.class)).isNull();
        CompletableFuture.runAsync(() -> here().evict("apple")).join();
        here().put("apple", "old");
        assertThat(here().get("apple")).isNull();
    }

    @Test
    void hitThatIsPutBackStaysIfItWasLoadedAfterTheEviction() {
        SpringCacheBasedUserCache users = new SpringCacheBasedUserCache(here());
        there().evict("ann");
        assertThat(users.getUserFromCache("ann")).isNull();
        users.putUserInCache(User.withUsername("ann").password("").roles("USER").build());
        users.putUserInCache(Objects.requireNonNull(users.getUserFromCache("ann")));
        CacheClock.advance(ProvisionalKeys.TIME_TO_LIVE);
        assertThat(users.getUserFromCache("ann")).isNotNull();
    }

    @Test
    void pruningTheIndexDoesNotReadValues() {
        AtomicInteger reads = new AtomicInteger();
        SimpleCacheManager local = new SimpleCacheManager();
        local.setCaches(List.of(new ConcurrentMapCache("prices") {
            @Override
            protected @Nullable Object lookup(Object key) {
                reads.incrementAndGet();
                return super.lookup(key);
            }
        }));
        local.initializeCaches();
        Cache cache = Objects.requireNonNull(
                new WrappedCacheManager(local, new SharedCaches(nodes.get(0), List::of), hidden -> false, name -> null)
                        .getCache("prices"));
        IntStream.range(0, 1_100).forEach(key -> cache.put(key, "value"));
        assertThat(reads).hasValue(0);
    }

    @Test
    void hitThatIsPutBackDoesNotUndoAnEviction() {
        SpringCacheBasedUserCache users = new SpringCacheBasedUserCache(here());
        users.putUserInCache(
                User.withUsername("ann").password("").roles("ADMIN").build());
        UserDetails hit = Objects.requireNonNull(users.getUserFromCache("ann"));
        users.removeUserFromCache("ann");
        users.putUserInCache(hit);
        assertThat(users.getUserFromCache("ann"))
                .as("after an eviction by the same thread")
                .isSameAs(hit);

        CacheClock.advance(Duration.ofHours(1));
        CompletableFuture.runAsync(() -> users.removeUserFromCache("ann")).join();
        users.putUserInCache(hit);
        assertThat(here().evictIfPresent("ann")).isFalse();

        CacheClock.advance(CacheClock.UNKNOWN_AGE);
        CompletableFuture.runAsync(() -> users.removeUserFromCache("bob")).join();
        users.putUserInCache(hit);
        assertThat(users.getUserFromCache("ann")).as("a constant").isSameAs(hit);
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void valueThatCannotBeComparedIsEvictedElsewhere(CapturedOutput output) {
        for (int i = 0; i < 2; i++) {
            here().get("apple", () -> new AtomicInteger());
            there().get("apple");
            there().put("apple", new AtomicInteger());
            assertThat(here().get("apple")).isNull();
            there().evict("apple");
        }
        assertThat(output.getOut())
                .containsOnlyOnce(
                        "values of class java.util.concurrent.atomic.AtomicInteger that nodes cannot compare");
    }

    @Test
    void resetReachesCachesThatThisNodeHasNotUsed() {
        Cache kept = there();
        kept.get("apple", () -> 1);
        manager.resetCaches();
        assertThat(kept.get("apple")).isNull();

        otherManager.resetCaches();
        there().get("apple", () -> 1);
        assertThat(kept.get("apple")).isNotNull();
        here().evict("apple");
        assertThat(kept.get("apple")).isNull();
    }

    @Test
    void cacheThatIsKeptFollowsItsReplacement() {
        Cache kept = here();
        manager.setCacheSpecification("maximumSize=10");
        kept.get("apple", () -> 1);
        assertThat(here().get("apple")).isNotNull();
        there().evict("apple");
        assertThat(kept.get("apple")).isNull();

        manager.removeCache("prices");
        kept.put("apple", 1);
        assertThat(kept.get("apple")).isNull();
    }

    @Test
    void valuesThatACacheHasWhenItIsRegisteredAreEvictedToo() {
        com.github.benmanes.caffeine.cache.Cache<Object, Object> filled =
                Caffeine.newBuilder().build();
        filled.put("apple", 1);
        manager.registerCustomCache("prices", filled);
        there().evict("apple");
        assertThat(here().get("apple")).isNull();
    }

    @Test
    void evictionsMayBeTheApplicationsOwn() {
        Evictions plain = mock(Evictions.class, AdditionalAnswers.delegatesTo(nodes.get(0)));
        P2pCacheManager own = new P2pCacheManager(plain, null);
        Cache cache = Objects.requireNonNull(own.getCache("prices"));
        cache.get("apple", () -> 1);
        there().evict("apple");
        assertThat(cache.get("apple")).isNull();
        there().get("pear", () -> 1);
        cache.evict("pear");
        assertThat(there().get("pear")).isNull();
        own.destroy();
        assertThat(nodes.get(0).listeners()).isOne();
    }

    @Test
    void evictionsReachAllNodes() {
        there().put("apple", 1);
        here().evict("apple");
        assertThat(there().get("apple")).isNull();
        there().put("apple", 1);
        assertThat(here().evictIfPresent("apple")).isFalse();
        assertThat(there().get("apple")).isNull();
        there().put("apple", 1);
        here().clear();
        assertThat(there().get("apple")).isNull();
        there().put("apple", 1);
        assertThat(here().invalidate()).isFalse();
        assertThat(there().invalidate()).isFalse();
        here().put("apple", 1);
        assertThat(here().evictIfPresent("apple")).isTrue();
        here().put("apple", 1);
        assertThat(here().invalidate()).isTrue();
    }

    @Test
    void valueThatWasLoadedBeforeAnEvictionIsNotKept() {
        Cache loading = here();
        assertThat(loading.get("apple")).isNull();
        there().evict("apple");
        loading.put("apple", "old");
        assertThat(here().get("apple")).isNull();

        String loaded = here().get("apple", () -> {
            there().evict("apple");
            return "old";
        });
        assertThat(loaded).isEqualTo("old");
        assertThat(here().get("apple")).isNull();

        assertThat(here().retrieve("apple", () -> {
                    there().clear();
                    return CompletableFuture.completedFuture("old");
                }))
                .isCompletedWithValue("old");
        assertThat(here().get("apple")).isNull();

        here().get("apple", () -> {
            there().evict("pear");
            return "good";
        });
        assertThat(here().get("apple", String.class)).isEqualTo("good");
    }

    @Test
    void valueThatIsBeingLoadedDoesNotReplaceAChangedOne() {
        here().get("apple", () -> {
            here().put("apple", "new");
            return "old";
        });
        assertThat(here().get("apple", String.class)).isEqualTo("new");
    }

    @Test
    void valueIsLoadedOnceForAllCallers() {
        CountDownLatch asked = new CountDownLatch(1);
        AtomicInteger loads = new AtomicInteger();
        CompletableFuture<String> second = new CompletableFuture<>();
        String first = here().get("apple", () -> {
            loads.incrementAndGet();
            Thread waiting = new Thread(() -> {
                asked.countDown();
                second.complete(here().get("apple", () -> "loaded " + loads.incrementAndGet()));
            });
            waiting.start();
            asked.await();
            return "loaded once";
        });
        assertThat(first).isEqualTo("loaded once");
        assertThat(second).succeedsWithin(AWAIT_TIMEOUT).isEqualTo("loaded once");
        assertThat(loads).hasValue(1);
    }

    @Test
    void callerAfterAnEvictionGetsNoStaleValue() {
        String first = here().get("apple", () -> {
            there().evict("apple");
            CompletableFuture<String> second = CompletableFuture.supplyAsync(() -> here().get("apple", () -> "new"));
            assertThat(second).succeedsWithin(AWAIT_TIMEOUT).isEqualTo("new");
            return "old";
        });
        assertThat(first).isEqualTo("old");
        assertThat(here().get("apple", String.class)).isEqualTo("new");
    }

    @Test
    void loaderThatFailsIsNamedAndAnotherOneIsAsked() {
        assertThatExceptionOfType(ValueRetrievalException.class)
                .isThrownBy(() -> here().get("apple", () -> {
                    throw new java.io.IOException("no such fruit");
                }))
                .withRootCauseInstanceOf(java.io.IOException.class)
                .satisfies(failure -> assertThat(failure.getKey()).isEqualTo("apple"));
        assertThat(here().retrieve("apple", () -> CompletableFuture.failedFuture(new IllegalStateException("no"))))
                .isCompletedExceptionally();
        assertThat(here().<String>get("apple", () -> "good")).isEqualTo("good");
        assertThatExceptionOfType(ValueRetrievalException.class)
                .isThrownBy(() -> here().get("pear", () -> here().get("pear", () -> "another")))
                .withRootCauseInstanceOf(IllegalStateException.class);
        assertThat(here().retrieve("pear", () -> here().retrieve("pear", () -> CompletableFuture.completedFuture(1))))
                .isCompletedExceptionally();
    }

    @Test
    void loadersThatNeedEachOtherFailInsteadOfADeadlock() {
        CountDownLatch loading = new CountDownLatch(2);
        List<CompletableFuture<Object>> calls = Stream.of(List.of("apple", "pear"), List.of("pear", "apple"))
                .map(keys -> CompletableFuture.<Object>supplyAsync(
                        () -> here().get(keys.get(0), () -> {
                            loading.countDown();
                            loading.await();
                            return here().get(keys.get(1), () -> "value");
                        }),
                        task -> new Thread(task).start()))
                .toList();
        assertThat(CompletableFuture.allOf(calls.get(0), calls.get(1)))
                .failsWithin(AWAIT_TIMEOUT)
                .withThrowableThat()
                .withRootCauseInstanceOf(IllegalStateException.class);
    }

    @Test
    void nullIsAValueUnlessItIsNotAllowed() {
        assertThat(here().<String>get("apple", () -> null)).isNull();
        assertThat(here().get("apple"))
                .isNotNull()
                .extracting(Cache.ValueWrapper::get)
                .isNull();
        assertThat(here().retrieve("apple")).isCompletedWithValueMatching(value -> value instanceof Cache.ValueWrapper);

        manager.setAllowNullValues(false);
        assertThatIllegalArgumentException().isThrownBy(() -> here().put("apple", null));
        assertThat(here().retrieve("apple", () -> CompletableFuture.completedFuture(null)))
                .isCompletedWithValue(null);
        assertThat(here().get("apple")).isNull();
        here().put("apple", 1);
        assertThat(here().retrieve("apple")).isCompletedWithValueMatching(value -> value.equals(1));
    }

    @Test
    void valueIsPutIfThereIsNone() {
        there().put("apple", 0);
        assertThat(here().putIfAbsent("apple", 1)).isNull();
        assertThat(there().get("apple")).isNull();
        nodes.get(0).sentKeys.clear();
        assertThat(here().putIfAbsent("apple", 2))
                .isNotNull()
                .extracting(Cache.ValueWrapper::get)
                .isEqualTo(1);
        assertThat(nodes.get(0).sentKeys).isEmpty();
    }

    @Test
    void settingsAreThoseOfCaffeine() {
        manager.setCacheNames(List.of("prices"));
        assertThat(manager.getCache("other")).isNull();
        manager.setCacheSpecification("maximumSize=0,recordStats");
        here().put("apple", 1);
        CaffeineCache cache = (CaffeineCache) here();
        cache.getNativeCache().cleanUp();
        assertThat(cache.get("apple")).isNull();
        assertThat(manager.caches()).containsExactly(new CachesDescriptor.Cached("prices", 0L, 0L, 1L));
        assertThat(nodes.get(0).listeners()).as("caches that were replaced").isOne();
        manager.registerCustomCache("own", Caffeine.newBuilder().build());
        manager.removeCache("own");
        assertThat(nodes.get(0).listeners()).isOne();
        manager.destroy();
        assertThat(nodes.get(0).listeners()).isZero();
    }

    @Test
    void valuesOfCaffeinesOwnLoaderAreEvictedToo() {
        AtomicInteger loads = new AtomicInteger();
        manager.setCacheLoader(key -> loads.incrementAndGet());
        assertThat(here().get("apple", Integer.class)).isEqualTo(1);
        assertThat(here().get("apple")).isNotNull();
        there().evict("apple");
        assertThat(here().get("apple", Integer.class)).isEqualTo(2);
    }

    @Test
    void refreshReturnsTheOldValueUntilTheNewOneIsLoaded() {
        AtomicLong nanos = new AtomicLong();
        Queue<Runnable> background = new ArrayDeque<>();
        AtomicInteger loads = new AtomicInteger();
        manager.setCacheLoader(key -> loads.incrementAndGet());
        manager.setCaffeine(Caffeine.newBuilder()
                .refreshAfterWrite(Duration.ofSeconds(1))
                .ticker(nanos::get)
                .executor(background::add));
        assertThat(here().get("apple", Integer.class)).isEqualTo(1);

        nanos.set(Duration.ofSeconds(2).toNanos());
        assertThat(here().get("apple", Integer.class)).isEqualTo(1);

        while (!background.isEmpty()) {
            background.remove().run();
        }
        assertThat(here().get("apple", Integer.class)).isEqualTo(2);
    }

    @Test
    void cachesMayBeAsynchronousInside() {
        manager.setAsyncCacheMode(true);
        here().put("apple", 1);
        there().evict("apple");
        assertThat(here().retrieve("apple")).isNull();
        assertThat(((CaffeineCache) here()).getAsyncCache().asMap()).isEmpty();
        manager.registerCustomCache("own", Caffeine.newBuilder().build());
        Cache own = Objects.requireNonNull(manager.getCache("own"));
        own.put("apple", 1);
        Objects.requireNonNull(otherManager.getCache("own")).evict("apple");
        assertThat(own.get("apple")).isNull();
    }

    @Test
    void operatorsEvictKeysByTheirText() {
        here().put(42L, "a number");
        there().put("42", "a text");
        assertThat(manager.evict("prices", "42")).isTrue();
        assertThat(here().get(42L)).isNull();
        assertThat(there().get("42")).isNull();
        there().put("apple", 1);
        assertThat(manager.evict("prices", null)).isTrue();
        assertThat(there().get("apple")).isNull();
        assertThat(manager.evict("unknown", null)).isFalse();
        assertThat(manager.getCacheNames()).containsExactly("prices");
    }
}
