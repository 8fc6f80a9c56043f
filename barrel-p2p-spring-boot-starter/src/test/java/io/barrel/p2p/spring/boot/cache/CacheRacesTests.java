package io.barrel.p2p.spring.boot.cache;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.internal.base.problem.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;

/** Threads that use a cache at the same time. Latches force their order, except in the stress test. */
class CacheRacesTests {

    private static final String KEY = "k";

    private final P2pCacheManager manager =
            new P2pCacheManager(LinkedEvictions.of(1).get(0), null);
    private final Cache rows = Objects.requireNonNull(manager.getCache("rows"));
    private final Cache pages = Objects.requireNonNull(manager.getCache("pages"));
    private final AtomicInteger row = new AtomicInteger();
    private final Gate beforePut = new Gate();
    private final Gate afterPut = new Gate();

    /** Holds the first thread that passes it, until it is opened. */
    private static final class Gate {

        private final CompletableFuture<Void> reached = new CompletableFuture<>();
        private final CompletableFuture<Void> opened = new CompletableFuture<>();

        void pass() {
            if (reached.complete(null)) {
                assertThat(opened).succeedsWithin(AWAIT_TIMEOUT);
            }
        }

        void awaitReached() {
            assertThat(reached).succeedsWithin(AWAIT_TIMEOUT);
        }

        void open() {
            opened.complete(null);
        }
    }

    private static <T> FutureTask<T> start(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        new Thread(task).start();
        return task;
    }

    private static SharedCache share(Cache store) {
        CacheWarnings warnings = new CacheWarnings(new Problems(() -> 0));
        SharedCache shared = new SharedCache(
                store.getName(),
                evictions -> {},
                LinkedEvictions.of(1).get(0),
                new CacheKeys(List::of, warnings),
                warnings);
        shared.setStore(CaffeineStore.of(store), null);
        return shared;
    }

    private Cache gated(com.github.benmanes.caffeine.cache.Cache<Object, Object> values) {
        return new CaffeineCache("rows", values) {
            @Override
            public void put(Object key, @Nullable Object value) {
                beforePut.pass();
                super.put(key, value);
                afterPut.pass();
            }
        };
    }

    static Stream<Arguments> writesAndEvictions() {
        Stream<Named<Consumer<Cache>>> writes = Stream.of(
                Named.of("load", cache -> cache.get(KEY, () -> 0)), Named.of("put", cache -> cache.put(KEY, 0)));
        List<Named<Consumer<SharedCache>>> evictions = List.of(
                Named.of("evict", cache -> cache.evict(KEY, true)),
                Named.of("clear", cache -> cache.clear(true)),
                Named.of("another node evicts", cache -> cache.onEviction(KeyHash.of(KEY), null)));
        return writes.flatMap(write -> evictions.stream().map(eviction -> Arguments.of(write, eviction)));
    }

    @ParameterizedTest
    @MethodSource("writesAndEvictions")
    void valueThatAnEvictionOvertookIsNeverRead(Consumer<Cache> write, Consumer<SharedCache> eviction) {
        SharedCache shared = share(gated(Caffeine.newBuilder().build()));
        Cache cache = shared.store().newHandle(new TransactionalCache(shared));
        FutureTask<?> writing = overtake(() -> write.accept(cache), () -> eviction.accept(shared));

        assertThat(cache.get(KEY)).isNull();
        assertThat(cache.get(KEY, row::get)).isOne();
        afterPut.open();
        assertThat(writing).succeedsWithin(AWAIT_TIMEOUT);
        assertThat(cache.get(KEY, row::get)).isOne();
    }

    @Test
    void storeWithALoaderLoadsInsteadOfReturningAValueThatAnEvictionOvertook() {
        SharedCache shared = share(gated(Caffeine.newBuilder().build(key -> row.get())));
        Cache cache = shared.store().newHandle(new TransactionalCache(shared));
        FutureTask<?> writing = overtake(() -> cache.put(KEY, 0), () -> cache.evict(KEY));

        assertThat(cache.get(KEY, Integer.class)).isOne();
        afterPut.open();
        assertThat(writing).succeedsWithin(AWAIT_TIMEOUT);
    }

    @Test
    void putIfAbsentDoesNotReturnAValueThatAnEvictionOvertook() {
        SharedCache shared = share(gated(Caffeine.newBuilder().build()));
        Cache cache = shared.store().newHandle(new TransactionalCache(shared));
        FutureTask<?> writing = overtake(() -> cache.get(KEY, () -> 0), () -> cache.evict(KEY));

        assertThat(cache.putIfAbsent(KEY, 1)).isNull();
        afterPut.open();
        assertThat(writing).succeedsWithin(AWAIT_TIMEOUT);
        assertThat(cache.get(KEY, Integer.class)).isOne();
    }

    /** Changes the row and evicts just before a write reaches the store, and holds the writer just after that. */
    private FutureTask<?> overtake(Runnable write, Runnable eviction) {
        FutureTask<?> writing = start(Executors.callable(write));
        beforePut.awaitReached();
        row.set(1);
        eviction.run();
        beforePut.open();
        afterPut.awaitReached();
        return writing;
    }

    @Test
    void threadThatHasEvictedDoesNotJoinALoadThatFoundTheEvictedValue() {
        Gate missed = new Gate();
        Gate found = new Gate();
        Gate removing = new Gate();
        SharedCache shared = share(new ConcurrentMapCache("rows") {
            @Override
            public @Nullable ValueWrapper get(Object key) {
                ValueWrapper value = super.get(key);
                (value == null ? missed : found).pass();
                return value;
            }

            @Override
            public boolean evictIfPresent(Object key) {
                removing.pass();
                return super.evictIfPresent(key);
            }
        });
        Cache cache = shared.store().newHandle(new TransactionalCache(shared));
        FutureTask<?> reading = start(() -> cache.get(KEY, row::get));
        missed.awaitReached();
        shared.putLoaded(KEY, 0, shared.now());
        row.set(1);
        FutureTask<@Nullable Integer> evictThenRead = new FutureTask<>(() -> {
            cache.evict(KEY);
            return cache.get(KEY, row::get);
        });
        Thread writer = new Thread(evictThenRead);
        writer.start();
        removing.awaitReached();
        missed.open();
        found.awaitReached();
        removing.open();
        await().atMost(AWAIT_TIMEOUT).until(() -> !writer.isAlive() || writer.getState() == Thread.State.WAITING);
        found.open();

        assertThat(reading).succeedsWithin(AWAIT_TIMEOUT);
        assertThat(evictThenRead).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(1);
    }

    @Test
    void evictionByTextFindsAKeyThatAnotherEvictionIsComparing() {
        Gate comparing = new Gate();
        Cache store = new ConcurrentMapCache("rows") {
            @Override
            public @Nullable ValueWrapper get(Object key) {
                ValueWrapper value = super.get(key);
                comparing.pass();
                return value;
            }
        };
        SharedCache shared = share(store);
        shared.putLoaded(KEY, 0, shared.now());
        FutureTask<?> conditional =
                start(Executors.callable(() -> shared.onEviction(KeyHash.of(KEY), ValueHashes.of(KEY, 0))));
        comparing.awaitReached();

        FutureTask<?> byText = new FutureTask<>(() -> shared.evictByText(KEY), null);
        Thread operator = new Thread(byText);
        operator.start();
        await().atMost(AWAIT_TIMEOUT).until(() -> operator.getState() != Thread.State.RUNNABLE);
        comparing.open();

        assertThat(conditional).succeedsWithin(AWAIT_TIMEOUT);
        assertThat(byText).succeedsWithin(AWAIT_TIMEOUT);
        assertThat(store.get(KEY)).isNull();
    }

    @Test
    void loadThatEndsWhileAnotherThreadLooksForACycleIsNoCycle() {
        Gate loadingRow = new Gate();
        Thread self = Thread.currentThread();
        FutureTask<@Nullable String> rowThenPage = new FutureTask<>(() -> {
            rows.get(KEY, () -> {
                loadingRow.pass();
                return "row";
            });
            return pages.get(KEY, () -> "second page");
        });
        AtomicBoolean asksForPage = new AtomicBoolean();
        // The search for a cycle looks this thread up, after it has seen that the row is not loaded yet.
        Thread other = new Thread(rowThenPage) {
            @Override
            @SuppressWarnings("EqualsHashCode") // compared by identity
            public int hashCode() {
                if (Thread.currentThread() == self && !asksForPage.getAndSet(true)) {
                    loadingRow.open();
                    await().atMost(AWAIT_TIMEOUT)
                            .until(() -> getState() == State.WAITING || getState() == State.BLOCKED);
                }
                return System.identityHashCode(this);
            }
        };
        other.start();
        loadingRow.awaitReached();

        assertThat(pages.get(KEY, () -> "page of " + rows.get(KEY, () -> "second row")))
                .isEqualTo("page of row");
        assertThat(asksForPage).isTrue();
        assertThat(rowThenPage).succeedsWithin(AWAIT_TIMEOUT).isEqualTo("page of row");
    }

    /** One thread changes a row, and evicts it and the page that is built from it. Three others read both. */
    @Test
    void writerReadsItsOwnChangeAndNoNestedLoadFailsUnderStress() {
        AtomicBoolean over = new AtomicBoolean();
        Callable<@Nullable Integer> page = () -> pages.get(KEY, () -> rows.get(KEY, row::get));
        List<FutureTask<?>> readers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            readers.add(start(() -> {
                while (!over.get()) {
                    rows.get(KEY, row::get);
                    page.call();
                }
                return null;
            }));
        }
        FutureTask<?> writer = start(() -> {
            for (int version = 1; version <= 20_000 && !over.get(); version++) {
                row.set(version);
                rows.evict(KEY);
                pages.evict(KEY);
                assertThat(page.call()).isEqualTo(version);
            }
            return null;
        });

        try {
            assertThat(writer).succeedsWithin(LONG_AWAIT_TIMEOUT);
        } finally {
            over.set(true);
        }
        assertThat(readers).allSatisfy(reader -> assertThat(reader).succeedsWithin(AWAIT_TIMEOUT));
    }
}
