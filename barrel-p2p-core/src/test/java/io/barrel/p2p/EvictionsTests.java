package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.cache.EvictionListener;
import io.barrel.p2p.cache.KeyHash;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Evictions among nodes on loopback. */
class EvictionsTests extends LocalNodesTest {

    private static final KeyHash KEY = KeyHash.of("apple");

    /** What a cache was notified of: its key, or "all". */
    private static final class Cache implements EvictionListener {

        private final List<Object> notified = new CopyOnWriteArrayList<>();

        @Override
        public void evicted(KeyHash key) {
            notified.add(key);
        }

        @Override
        public void evictedAll() {
            notified.add("all");
        }
    }

    private Cache cache(int node) {
        Cache cache = new Cache();
        nodes.get(node).p2p.evictions().listen("prices", cache);
        return cache;
    }

    @Test
    void cachesOfTheOtherNodesAreNotified() {
        start(3, UnaryOperator.identity());
        List<Cache> caches = List.of(cache(0), cache(1), cache(2));
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        nodes.get(0).p2p.metrics().bindTo(registry);

        assertThat(nodes.get(0).p2p.evictions().evict("prices", KEY)).succeedsWithin(AWAIT_TIMEOUT);
        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
            assertThat(caches.get(1).notified).containsExactly(KEY);
            assertThat(caches.get(2).notified).containsExactly(KEY);
        });
        nodes.get(2).p2p.evictions().evictAll("prices");
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(caches.get(0).notified).containsExactly("all"));

        assertThat(registry.get("barrel.p2p.cache.evictions")
                        .tag("origin", "here")
                        .functionCounter()
                        .count())
                .isEqualTo(1);
        // Counted after the cache was notified.
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(registry.get("barrel.p2p.cache.evictions")
                                .tag("origin", "elsewhere")
                                .functionCounter()
                                .count())
                        .isEqualTo(1));
        assertThat(registry.get("barrel.p2p.cache.emptied").functionCounter().count())
                .isZero();
    }

    /** The web server may still work off requests then. */
    @Test
    void othersReceiveWhatANodeEvictsAfterItHasLeft() {
        start(3, UnaryOperator.identity());
        List<Cache> staying = List.of(cache(1), cache(2));
        assertThat(nodes.get(0).p2p.leave()).succeedsWithin(AWAIT_TIMEOUT);

        nodes.get(0).p2p.evictions().evict("prices", KEY);

        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(staying)
                        .allSatisfy(cache -> assertThat(cache.notified).contains(KEY)));
    }

    @Test
    void evictionsOfAStoppedNodeAreSentWhenItStarts() {
        LocalNode first = start("first");
        Cache cache = cache(0);
        LocalNode later = node("later", to(first));

        assertThat(later.p2p.evictions().evict("prices", KEY))
                .failsWithin(AWAIT_TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("has not started yet");
        later.start();

        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(cache.notified).containsExactly("all"));
    }

    @Test
    void nameOfACacheIsChecked() {
        LocalNode node = node("first", UnaryOperator.identity());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> node.p2p.evictions().evictAll("x".repeat(201)))
                .withMessageContaining("1 to 200 bytes");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> node.p2p.evictions().listen("", new Cache()));
    }
}
