package io.barrel.p2p.spring.boot.cache;

import org.jspecify.annotations.Nullable;

/**
 * A value for a key, and what is known of its origin.
 *
 * @param since a time of {@link CacheClock} before the value was read from its source, or written there
 */
record Put(Object key, @Nullable Object value, Kind kind, long since) {

    enum Kind {
        /** By {@code @Cacheable} or a loader: other nodes keep their values. */
        LOAD,
        /** By {@code @CachePut}: other nodes evict theirs. */
        CHANGE,
        /** Programmatic, after a miss, so a load or a change: other nodes evict theirs unless it is the same. */
        AFTER_MISS,
        /** Programmatic, no miss. As {@link #AFTER_MISS}, but the value predates {@code since} by an unknown time. */
        BLIND
    }

    /** Of blind puts on one node the last wins, as in any cache: it is unknown which value is newer. */
    Put withoutTransaction() {
        return kind == Kind.BLIND ? since(Long.MAX_VALUE) : this;
    }

    Put since(long time) {
        return new Put(key, value, kind, time);
    }
}
