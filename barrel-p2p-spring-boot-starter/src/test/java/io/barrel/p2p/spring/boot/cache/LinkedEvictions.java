package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.cache.EvictionListener;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.internal.state.eviction.EvictionBus;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The evictions of some nodes that receive each other's at once, on the thread of who evicts. */
final class LinkedEvictions implements Evictions, EvictionBus {

    private final List<LinkedEvictions> nodes;
    private final List<Consumer<Eviction>> subscribers = new CopyOnWriteArrayList<>();

    /** The evictions sent to other nodes: keys, and "all". */
    final List<Object> sentKeys = new CopyOnWriteArrayList<>();

    /** All that was published. */
    final List<Eviction> published = new CopyOnWriteArrayList<>();

    /** The time of the node, in milliseconds. */
    long now = System.currentTimeMillis();

    private LinkedEvictions(List<LinkedEvictions> nodes) {
        this.nodes = nodes;
    }

    static List<LinkedEvictions> of(int count) {
        List<LinkedEvictions> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            nodes.add(new LinkedEvictions(nodes));
        }
        return nodes;
    }

    @Override
    public Subscription subscribe(Consumer<Eviction> subscriber) {
        subscribers.add(subscriber);
        return () -> subscribers.remove(subscriber);
    }

    @Override
    public Subscription listen(String cache, EvictionListener listener) {
        return subscribe(eviction -> {
            KeyHash key = eviction.key();
            if (!eviction.cache().equals(cache)) {
                return;
            }
            if (key == null) {
                listener.evictedAll();
            } else {
                listener.evicted(key);
            }
        });
    }

    @Override
    public long millis() {
        return now;
    }

    @Override
    public long validUntil() {
        return Long.MAX_VALUE;
    }

    int listeners() {
        return subscribers.size();
    }

    @Override
    public CompletionStage<Void> evict(String cache, KeyHash key) {
        publish(List.of(new Eviction(cache, key)));
        return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Void> evictAll(String cache) {
        publish(List.of(Eviction.ofAll(cache)));
        return CompletableFuture.completedStage(null);
    }

    @Override
    public void publish(List<Eviction> evictions) {
        KeyHash key = evictions.get(0).key();
        sentKeys.add(key == null ? "all" : key);
        published.addAll(evictions);
        evictions.forEach(
                eviction -> nodes.stream().filter(node -> node != this).forEach(node -> node.receive(eviction)));
    }

    void receive(Eviction eviction) {
        subscribers.forEach(subscriber -> subscriber.accept(eviction));
    }
}
