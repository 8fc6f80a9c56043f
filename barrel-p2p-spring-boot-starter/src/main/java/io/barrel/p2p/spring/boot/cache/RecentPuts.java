package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.internal.base.memory.BoundedMap;
import org.jspecify.annotations.Nullable;

/**
 * When objects were last put into a cache. Code such as Spring Security's {@code CachingUserDetailsService} puts the
 * object of each hit back, which must not undo an eviction in between: an object that is put again is as old as its
 * last put. Any thread may call it, and its monitor guards its state.
 */
final class RecentPuts {

    /** Later than any time. */
    static final long UNKNOWN = Long.MAX_VALUE;

    private static final int MAX = 1_024;

    private final BoundedMap<Identity, LastPut> times = new BoundedMap<>(MAX);
    private long lastWriter = -1;

    private record Identity(Object key, int value) {

        static Identity of(HashedKey key, @Nullable Object value) {
            return new Identity(key.localId(), System.identityHashCode(value));
        }
    }

    private record LastPut(long time, long validUntil) {}

    /**
     * Records that the current thread changes the cache. Returns whether this thread made the previous change too: then
     * any object that it puts counts as later than that change.
     */
    synchronized boolean recordChange() {
        long previous = lastWriter;
        lastWriter = Thread.currentThread().getId();
        return previous == lastWriter;
    }

    /** When this very object was last put; {@link #UNKNOWN} if that is not remembered. */
    synchronized long timeOf(HashedKey key, @Nullable Object value) {
        LastPut last = times.get(Identity.of(key, value));
        return last == null || last.validUntil() < CacheClock.now() ? UNKNOWN : last.time();
    }

    /** A put was dropped. If the object is still put a minute later, it is not a hit put back, but a constant. */
    synchronized void recordDropped(HashedKey key, @Nullable Object value) {
        Identity identity = Identity.of(key, value);
        LastPut last = times.get(identity);
        if (last != null && last.validUntil() == UNKNOWN) {
            times.put(identity, new LastPut(last.time(), CacheClock.now() + CacheClock.UNKNOWN_AGE.toNanos()));
        }
    }

    synchronized void add(HashedKey key, @Nullable Object value, long time) {
        // Such objects are often constants.
        if (value == null || value instanceof Enum || value.getClass().getName().startsWith("java.")) {
            return;
        }
        times.put(Identity.of(key, value), new LastPut(time, UNKNOWN));
    }
}
