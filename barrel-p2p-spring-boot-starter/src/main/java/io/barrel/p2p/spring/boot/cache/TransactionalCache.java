package io.barrel.p2p.spring.boot.cache;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache.ValueWrapper;

/**
 * A cache as the current thread sees it: shared, with the pending changes of the thread's transaction.
 *
 * <p>Any thread may call it. Its parts guard their own state, and pending changes are confined to their transaction.
 */
final class TransactionalCache {

    private final SharedCache shared;
    private final InFlightLoads loads;
    private final RecentMisses misses = new RecentMisses();

    /** How many transactions have pending changes. While there is none, a hit does not look up its transaction. */
    private final AtomicInteger transactions = new AtomicInteger();

    TransactionalCache(SharedCache shared) {
        this.shared = shared;
        this.loads = new InFlightLoads(shared);
    }

    SharedCache shared() {
        return shared;
    }

    RecentMisses misses() {
        return misses;
    }

    /** As {@link SharedCache#now}. */
    long now() {
        return shared.now();
    }

    /** As {@link #now}, but in a transaction its start. */
    long startOfRead() {
        CacheTransaction transaction = CacheTransaction.current();
        return transaction == null ? now() : Math.min(now(), transaction.start());
    }

    PendingChanges open(long start) {
        transactions.incrementAndGet();
        return new PendingChanges(shared, start);
    }

    void close() {
        transactions.decrementAndGet();
    }

    /** The pending changes of this thread, if they concern that key. */
    private @Nullable PendingChanges pendingChangesFor(Object key) {
        CacheTransaction transaction = transactions.get() == 0 ? null : CacheTransaction.current();
        PendingChanges pending = transaction == null ? null : transaction.changesIfAny(this);
        return pending != null && pending.hides(key) ? pending : null;
    }

    /** Whether a value that this thread loads now must not be shared yet. */
    private boolean isPrivate(Object key) {
        CacheTransaction transaction = CacheTransaction.current();
        return transaction != null && (transaction.mayReadUncommitted() || pendingChangesFor(key) != null);
    }

    private @Nullable ValueWrapper getIfPresent(Object key) {
        PendingChanges pending = pendingChangesFor(key);
        return pending == null ? shared.getIfPresent(key) : pending.get(key);
    }

    @Nullable
    ValueWrapper get(Object key) {
        return shared.store().isLoading() ? getOrLetStoreLoad(key) : getIfPresent(key);
    }

    @SuppressWarnings("ReferenceEquality") // compared by identity
    private @Nullable ValueWrapper getOrLetStoreLoad(Object key) {
        PendingChanges pending = pendingChangesFor(key);
        if (pending != null) {
            ValueWrapper own = pending.get(key);
            if (own != null) {
                return own;
            }
            shared.evictLocally(key);
        }
        shared.evictIfStale(key);
        CacheStore store = shared.store();
        long since = now();
        ValueWrapper before = store.peek(key);
        ValueWrapper value = store.cache().get(key);
        if (value != null && (before == null || before.get() != value.get())) {
            if (isPrivate(key)) {
                shared.evictLocally(key);
                put(new Put(key, value.get(), Put.Kind.LOAD, since));
            } else {
                shared.confirm(key, value.get(), Math.min(since, startOfRead()));
            }
        }
        return value;
    }

    ValueWrapper get(Object key, Supplier<ValueWrapper> loader) {
        // The load looks into the store again. An eviction of what it finds there must count as later than its start.
        long beforeMiss = now();
        ValueWrapper value = getIfPresent(key);
        if (value != null) {
            return value;
        }
        if (!isPrivate(key)) {
            return loads.load(key, Math.min(beforeMiss, startOfRead()), loader);
        }
        long since = now();
        value = loader.get();
        put(new Put(key, value.get(), Put.Kind.LOAD, since));
        return value;
    }

    /** As {@link CacheStore#loadAsync}, for a key without a value. A transaction that must not share it gets null. */
    @Nullable
    CompletableFuture<?> letStoreLoadAsync(Object key) {
        if (!shared.store().isLoading() || isPrivate(key) || shared.peek(key) != null) {
            return null;
        }
        long since = startOfRead();
        CompletableFuture<?> loading = shared.store().loadAsync(key);
        return loading == null
                ? null
                : loading.thenApply(value -> {
                    shared.confirm(key, value instanceof ValueWrapper wrapper ? wrapper.get() : value, since);
                    return value;
                });
    }

    /** As {@link InFlightLoads#loadAsync}. */
    CompletableFuture<@Nullable ValueWrapper> getAsync(
            Object key, Supplier<CompletableFuture<@Nullable ValueWrapper>> loader) {
        ValueWrapper present = getIfPresent(key);
        if (present != null) {
            return CompletableFuture.completedFuture(present);
        }
        long since = startOfRead();
        if (!isPrivate(key)) {
            return loads.loadAsync(key, since, loader);
        }
        return loader.get().whenComplete((value, failure) -> {
            if (value != null) {
                put(new Put(key, value.get(), Put.Kind.LOAD, since));
            }
        });
    }

    void put(Put put) {
        if (put.kind() == Put.Kind.LOAD && !isPrivate(put.key())) {
            shared.putLoaded(put.key(), put.value(), Math.min(put.since(), startOfRead()));
        } else if (!defer(pending -> pending.put(put))) {
            shared.put(put.withoutTransaction());
        }
    }

    /**
     * Inserts a value at once, also in a transaction: callers rely on it to be atomic.
     *
     * @param inserted called if there was no value
     */
    @Nullable
    ValueWrapper putIfAbsent(Object key, @Nullable Object value, Supplier<Put> inserted) {
        PendingChanges hiding = pendingChangesFor(key);
        ValueWrapper present = hiding == null ? null : hiding.get(key);
        if (present == null) {
            shared.evictIfStale(key);
            present = shared.writeStore().putIfAbsent(key, value);
        }
        if (present == null) {
            Put put = inserted.get();
            if (defer(pending -> pending.put(put))) {
                shared.confirm(key, value, put.since());
            } else {
                shared.inserted(put.withoutTransaction());
            }
        }
        return present;
    }

    /** Returns whether there was a value. */
    boolean evict(Object key) {
        CacheTransaction transaction = CacheTransaction.current();
        if (transaction == null) {
            return shared.evict(key, true).present();
        }
        PendingChanges pending = transaction.changes(this);
        boolean present = pending.evict(key);
        transaction.flushIfCommitted(pending);
        return present;
    }

    /** Returns whether the store is known to have had values. */
    boolean clear() {
        boolean present = shared.readStore().hasValues();
        if (!defer(PendingChanges::clear)) {
            shared.clear(true);
        }
        return present;
    }

    /** Makes a change in the transaction of this thread. Returns false if there is none. */
    private boolean defer(Consumer<PendingChanges> change) {
        CacheTransaction transaction = CacheTransaction.current();
        if (transaction != null) {
            PendingChanges pending = transaction.changes(this);
            change.accept(pending);
            transaction.flushIfCommitted(pending);
        }
        return transaction != null;
    }
}
