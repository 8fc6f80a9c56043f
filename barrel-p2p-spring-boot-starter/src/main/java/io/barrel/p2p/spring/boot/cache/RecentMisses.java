package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.internal.base.memory.BoundedMap;
import org.jspecify.annotations.Nullable;

/**
 * When threads last missed keys of a cache that they have not put since: the latest {@value #MAX}.
 *
 * <p>Any thread may call it, and its monitor guards the misses.
 */
final class RecentMisses {

    private static final int MAX = 1_024;

    private final BoundedMap<Miss, Long> times = new BoundedMap<>(MAX);

    private record Miss(long thread, Object key) {}

    /** Records a miss of the current thread. */
    synchronized void add(Object key, long time) {
        times.put(new Miss(currentThread(), key), time);
    }

    /** Removes a miss of the current thread, and returns its time; null if there is none. */
    synchronized @Nullable Long remove(Object key) {
        return times.remove(new Miss(currentThread(), key));
    }

    /** Removes all misses of the current thread. */
    synchronized void removeAll() {
        long thread = currentThread();
        times.removeIf(miss -> miss.thread() == thread);
    }

    private static long currentThread() {
        return Thread.currentThread().getId();
    }
}
