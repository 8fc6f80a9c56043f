package io.barrel.p2p.spring.boot.cache;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keys whose values may be outdated, although they were just put. They stay for {@link #TIME_TO_LIVE}, so that a caller
 * can read what it has put. Needs no timer: each lookup evicts expired keys. Any thread may call it, and its
 * monitor guards the keys.
 */
final class ProvisionalKeys {

    static final Duration TIME_TO_LIVE = Duration.ofSeconds(1);

    private static final int MAX_KEYS = 4_096;

    private final Consumer<Object> evict;
    private final Deque<Entry> entries = new ArrayDeque<>();

    /** Whether there are provisional keys. Written with the lock, read without. */
    private volatile boolean any;

    private record Entry(Object key, long deadline) {}

    ProvisionalKeys(Consumer<Object> evict) {
        this.evict = evict;
    }

    void add(Object key) {
        synchronized (this) {
            entries.add(new Entry(key, CacheClock.now() + TIME_TO_LIVE.toNanos()));
            any = true;
        }
        evictDue();
    }

    void evictDue() {
        // An entry is removed only after its eviction, or another thread could still read the value.
        for (Entry due = any ? nextDue(null) : null; due != null; due = nextDue(due)) {
            evict.accept(due.key());
        }
    }

    @SuppressWarnings("ReferenceEquality") // another thread may have removed this very entry
    private synchronized @Nullable Entry nextDue(@Nullable Entry evicted) {
        if (entries.peek() == evicted) {
            entries.poll();
        }
        Entry oldest = entries.peek();
        any = oldest != null;
        return oldest != null && (entries.size() > MAX_KEYS || CacheClock.now() >= oldest.deadline()) ? oldest : null;
    }
}
