package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.internal.state.eviction.EvictionBus;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stands for the bus of a node that is not a bean yet. The node may need a bean, such as a {@code DataSource}, that
 * needs a cache manager. Any thread; its monitor guards the calls that wait until all singletons exist.
 */
final class DeferredEvictionBus implements EvictionBus {

    /** Beyond so many waiting calls, the other nodes clear a cache instead of evicting its keys. */
    private static final int MAX_WAITING = 10_000;

    private final List<Consumer<EvictionBus>> waiting = new ArrayList<>();
    private final Set<String> overflowed = new HashSet<>();
    private volatile @Nullable EvictionBus target;

    synchronized void attach(EvictionBus bus) {
        waiting.forEach(call -> call.accept(bus));
        waiting.clear();
        overflowed.forEach(cache -> bus.publish(List.of(Eviction.ofAll(cache))));
        target = bus;
    }

    private void whenAttached(Consumer<EvictionBus> call) {
        EvictionBus bus = target;
        if (bus == null) {
            synchronized (this) {
                bus = target;
                if (bus == null) {
                    waiting.add(call);
                    return;
                }
            }
        }
        call.accept(bus);
    }

    @Override
    public void publish(List<Eviction> evictions) {
        if (target != null || !overflows(evictions.get(0).cache())) {
            whenAttached(bus -> bus.publish(evictions));
        }
    }

    private synchronized boolean overflows(String cache) {
        boolean isFull = waiting.size() >= MAX_WAITING;
        if (isFull) {
            overflowed.add(cache);
        }
        return isFull;
    }

    @Override
    public void onUsed(String cache) {
        whenAttached(bus -> bus.onUsed(cache));
    }

    @Override
    public Subscription subscribe(Consumer<Eviction> subscriber) {
        CompletableFuture<Subscription> subscription = new CompletableFuture<>();
        whenAttached(bus -> subscription.complete(bus.subscribe(subscriber)));
        return () -> whenAttached(bus -> subscription.join().close());
    }

    @Override
    public long millis() {
        EvictionBus bus = target;
        return bus == null ? System.currentTimeMillis() : bus.millis();
    }

    @Override
    public long validUntil() {
        EvictionBus bus = target;
        return bus == null ? Long.MAX_VALUE : bus.validUntil();
    }
}
