package io.barrel.p2p.internal.client.cache;

import io.barrel.p2p.cache.EvictionListener;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.CallSite;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.internal.state.eviction.EvictionBus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches the evictions of other nodes to the local caches, on the thread for caches. None is lost.
 *
 * <p>Any thread may add evictions, and {@code -caches} delivers them. Its monitor guards those that wait, and is not
 * held while a cache is called.
 */
final class EvictionDispatcher {

    /** If more evictions than this wait, all caches are emptied instead. */
    static final int MAX_PENDING = 100_000;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.cache.EvictionsClient");

    private final Map<String, List<EvictionListener>> listeners = new ConcurrentHashMap<>();
    private final List<Consumer<Eviction>> subscribers = new CopyOnWriteArrayList<>();

    // Guarded by this.
    private List<Eviction> pending = new ArrayList<>();
    private boolean everything;
    private boolean busy;
    private @Nullable Executor executor;

    /** Whether all caches are to be cleared, or are being cleared. Written with the lock, read without. */
    private volatile boolean clearing;

    private final FailureReporter failures;

    EvictionDispatcher(FailureReporter failures) {
        this.failures = failures;
    }

    void add(String cache, EvictionListener listener) {
        listeners.computeIfAbsent(cache, key -> new CopyOnWriteArrayList<>()).add(listener);
    }

    void remove(String cache, EvictionListener listener) {
        listeners.getOrDefault(cache, List.of()).remove(listener);
    }

    Subscription subscribe(Consumer<Eviction> subscriber) {
        subscribers.add(subscriber);
        return () -> subscribers.remove(subscriber);
    }

    boolean hasListeners() {
        return !subscribers.isEmpty() || listeners.values().stream().anyMatch(some -> !some.isEmpty());
    }

    /** Sets the executor that calls listeners from now on. It also handles what the former one has left. */
    synchronized void runOn(Executor newExecutor) {
        executor = newExecutor;
        busy = false;
        scheduleDelivery();
    }

    /** Returns how many of these concern this node. */
    synchronized int evict(List<Eviction> evictions) {
        int added = 0;
        for (Eviction eviction : evictions) {
            if (!subscribers.isEmpty() || listeners.containsKey(eviction.cache())) {
                pending.add(eviction);
                added++;
            }
        }
        if (pending.size() > MAX_PENDING) {
            pending.clear();
            everything = true;
            clearing = true;
        }
        scheduleDelivery();
        return added;
    }

    synchronized void evictEverything() {
        pending.clear();
        everything = true;
        clearing = true;
        scheduleDelivery();
    }

    boolean isClearing() {
        return clearing;
    }

    private void scheduleDelivery() {
        if (busy || executor == null || !hasPending()) {
            return;
        }
        try {
            busy = true;
            executor.execute(this::deliver);
        } catch (RejectedExecutionException e) {
            // The node stops: the executor of its next start will deliver the evictions.
            busy = false;
        }
    }

    private void deliver() {
        while (true) {
            List<Eviction> batch;
            synchronized (this) {
                clearing = everything;
                if (!hasPending()) {
                    busy = false;
                    return;
                }
                batch = everything
                        ? Stream.concat(listeners.keySet().stream(), Stream.of(EvictionBus.ALL_CACHES))
                                .map(Eviction::ofAll)
                                .toList()
                        : pending;
                pending = new ArrayList<>();
                everything = false;
            }
            for (int i = 0; i < batch.size(); i++) {
                dispatch(batch.get(i), i + 1 < batch.size());
            }
        }
    }

    private synchronized boolean hasPending() {
        return everything || !pending.isEmpty();
    }

    private void dispatch(Eviction eviction, boolean moreInBatch) {
        CallSite site = CallSite.of(
                "eviction", eviction.cache(), "a listener to the evictions of %s", () -> moreInBatch || hasPending());
        subscribers.forEach(subscriber -> call(site, eviction, () -> subscriber.accept(eviction)));
        KeyHash key = eviction.key();
        for (EvictionListener listener : listeners.getOrDefault(eviction.cache(), List.of())) {
            call(site, eviction, key == null ? listener::evictedAll : () -> listener.evicted(key));
        }
    }

    private void call(CallSite site, Eviction eviction, ApplicationCode.Action listener) {
        ApplicationCode.run(site, listener, failure -> {
            log.atWarn()
                    .setCause(failure)
                    .addKeyValue("cache", eviction.cache())
                    .log("The cache {} could not evict what another node evicted", eviction.cache());
            failures.dropped(
                    FailureReporter.Kind.EVICTION,
                    eviction.cache(),
                    "The cache failed to evict, so it may keep stale values",
                    "Fix the exception in the log, then clear the cache.");
        });
    }
}
