package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.spring.boot.internal.support.Transactions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A transaction's cache changes. Works without spring-tx: then there is none. Used by the transaction's thread. */
final class CacheTransaction {

    private final long start;
    private final boolean readOnly;
    private final Map<TransactionalCache, PendingChanges> changes = new LinkedHashMap<>();
    private boolean committed;

    /** @param start a time of {@link CacheClock} before its first query */
    CacheTransaction(long start, boolean readOnly) {
        this.start = start;
        this.readOnly = readOnly;
    }

    /** The current thread's instance; null if there is none. */
    static @Nullable CacheTransaction current() {
        return Transactions.isActive() ? CacheSynchronization.current() : null;
    }

    /** The transaction's start. Its reads may be that old: from a database snapshot, or a persistence context. */
    long start() {
        return start;
    }

    /** Whether what the transaction reads may still be rolled back. */
    boolean mayReadUncommitted() {
        return !readOnly && !committed;
    }

    /** The transaction's pending changes to a cache; null if it has none. */
    @Nullable
    PendingChanges changesIfAny(TransactionalCache cache) {
        return changes.get(cache);
    }

    PendingChanges changes(TransactionalCache cache) {
        return changes.computeIfAbsent(cache, same -> cache.open(start));
    }

    /** Applies changes that were made after the commit, such as by Spring's {@code TransactionAwareCacheDecorator}. */
    void flushIfCommitted(PendingChanges pending) {
        if (committed) {
            pending.flush();
        }
    }

    void commit() {
        committed = true;
        List.copyOf(changes.values()).forEach(PendingChanges::flush);
    }

    /** Some or all of its writes are rolled back, or may be. */
    void discardValues() {
        changes.values().forEach(PendingChanges::discardValues);
    }

    /** Evicts regardless of the outcome: the change may be that of an inner transaction, or of no database. */
    void complete() {
        changes.keySet().forEach(TransactionalCache::close);
        commit();
    }
}
