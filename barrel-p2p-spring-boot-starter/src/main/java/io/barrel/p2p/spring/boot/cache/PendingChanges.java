package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.spring.boot.cache.RecentEvictions.Change;
import io.barrel.p2p.spring.boot.cache.SharedCache.Removal;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * A transaction's changes to one cache. Only the transaction sees its values before the commit. Its evictions take
 * effect on this node at once, and again on all nodes at its end. Used by the transaction's thread.
 */
final class PendingChanges {

    /** Beyond this, loads are not cached, and a change clears the cache. */
    private static final int MAX_KEYS = 100_000;

    private final SharedCache cache;
    private final long start;
    private Map<Object, Entry> entries = new LinkedHashMap<>();
    private boolean cleared;

    /** All changes of the cache after this time and up to {@link #localUntil} are this transaction's own. */
    private long localAfter = Long.MAX_VALUE;

    private long localUntil = Long.MAX_VALUE;

    /**
     * What is pending for a key.
     *
     * @param put its latest value; null if it has none
     * @param changed whether the transaction has evicted it, or put a value that may be new
     */
    private record Entry(@Nullable Put put, boolean changed) {}

    PendingChanges(SharedCache cache, long start) {
        this.cache = cache;
        this.start = start;
    }

    /** Whether the transaction must not read the value that other threads see. */
    boolean hides(Object key) {
        return cleared || entries.containsKey(key);
    }

    /** The transaction's own value; null if it has none, or if the key has changed since. */
    @Nullable
    ValueWrapper get(Object key) {
        Entry entry = entries.get(key);
        Put put = entry == null ? null : entry.put();
        return put == null || cache.isChanged(key, put.since()) ? null : new SimpleValueWrapper(put.value());
    }

    void put(Put put) {
        if (put.kind() != Put.Kind.LOAD) {
            change(put.key(), put);
        } else if (get(put.key()) == null && entries.size() < MAX_KEYS) {
            Entry before = entries.get(put.key());
            entries.put(put.key(), new Entry(put, before != null && before.changed()));
        }
    }

    /** Returns whether the transaction saw a value. */
    boolean evict(Object key) {
        boolean own = get(key) != null;
        Removal removal = cache.evict(key, false);
        recordLocalChange(removal.change());
        change(key, null);
        return own || removal.present();
    }

    private void change(Object key, @Nullable Put put) {
        if (entries.size() >= MAX_KEYS) {
            clear();
        }
        entries.put(key, new Entry(put, true));
    }

    void clear() {
        recordLocalChange(cache.clear(false));
        entries.clear();
        cleared = true;
    }

    void discardValues() {
        entries.values().removeIf(entry -> !entry.changed());
        entries.replaceAll((key, entry) -> new Entry(null, true));
    }

    /** Applies what is pending, on all nodes. */
    void flush() {
        Map<Object, Entry> flushed = entries;
        entries = new LinkedHashMap<>();
        if (cleared) {
            cleared = false;
            recordLocalChange(cache.clear(true));
        }
        flushed.forEach(this::flush);
    }

    private void flush(Object key, Entry entry) {
        Put put = entry.put();
        if (put != null && put.kind() != Put.Kind.LOAD) {
            long since = Math.min(put.since(), start);
            recordLocalChange(cache.put(put.since(since >= localAfter ? Math.max(since, localUntil) : since)));
        } else if (entry.changed()) {
            recordLocalChange(cache.evict(key, true).change());
        } else if (put != null) {
            cache.putLoaded(key, put.value(), Math.min(put.since(), start));
        }
    }

    /** The transaction's own changes do not conflict with its later puts. */
    private void recordLocalChange(Change change) {
        if (change.previous() != localUntil) {
            localAfter = change.previous();
        }
        localUntil = change.time();
    }
}
