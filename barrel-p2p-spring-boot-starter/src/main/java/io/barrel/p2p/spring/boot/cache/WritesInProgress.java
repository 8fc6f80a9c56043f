package io.barrel.p2p.spring.boot.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The values that threads are adding to a store. An eviction can overtake such a write, and readers must not get the
 * value before its writer has removed it again. A lock around the write would be held while the store runs the
 * application's loaders and listeners.
 *
 * <p>Any thread may call it. Its monitor guards the writes, and readers of the cache take no lock.
 */
final class WritesInProgress {

    private final List<Write> writes = new ArrayList<>();

    /** The writes that a change has overtaken. Written with the lock, read without. */
    private volatile List<Write> overtaken = List.of();

    /** One write, which equals no other. */
    static final class Write {

        private final Object key;
        private final BooleanSupplier isOutdated;

        private Write(Object key, BooleanSupplier isOutdated) {
            this.key = key;
            this.isOutdated = isOutdated;
        }
    }

    /**
     * A write begins. Its thread must check that it is not outdated before it adds the value, and again afterwards.
     *
     * @param isOutdated whether the key has changed since the value was read
     */
    synchronized Write begin(Object key, BooleanSupplier isOutdated) {
        Write write = new Write(key, isOutdated);
        writes.add(write);
        return write;
    }

    /** A write has ended, and has removed its value if that is outdated. */
    synchronized void end(Write write) {
        writes.remove(write);
        if (!overtaken.isEmpty()) {
            onChange();
        }
    }

    /** A change has been recorded. */
    synchronized void onChange() {
        if (!writes.isEmpty() || !overtaken.isEmpty()) {
            overtaken = writes.stream()
                    .filter(write -> write.isOutdated.getAsBoolean())
                    .toList();
        }
    }

    /** Whether the store may have an outdated value of that key. To be asked before the store is read. */
    boolean isOvertaken(Object key) {
        List<Write> outdated = overtaken;
        return !outdated.isEmpty() && outdated.stream().anyMatch(write -> write.key.equals(key));
    }
}
