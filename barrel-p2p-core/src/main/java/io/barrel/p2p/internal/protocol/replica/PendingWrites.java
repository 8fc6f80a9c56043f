package io.barrel.p2p.internal.protocol.replica;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Provides read-your-writes: the writes of each thread that the loop has not applied yet, so that the thread sees them
 * without waiting. Bounded by the limit on pending commands. Any thread may call it; the writes of one thread to one
 * map or topic have their own monitor.
 *
 * @param <K> the keys of a map or topic
 * @param <V> their values
 */
public final class PendingWrites<K, V> {

    private final Map<Scope, Writes<K, V>> scopes = new ConcurrentHashMap<>();

    /** The writes of one thread to one map or topic. */
    private record Scope(Thread thread, String name) {}

    /**
     * A write that is in progress.
     *
     * @param number counts the writes of its scope
     * @param value null if the key is removed
     */
    public record Write<V>(long number, @Nullable V value) {}

    /**
     * All writes of a thread to a map or topic that are in progress.
     *
     * @param clear whether all keys are removed before these writes
     */
    public record Snapshot<K, V>(boolean clear, Map<K, Write<V>> writes) {}

    /** Changed only within {@code compute} of {@link #scopes}. */
    private static final class Writes<K, V> {

        /** The last write of each key, the oldest first. */
        final Map<K, Write<V>> byKey = new LinkedHashMap<>();

        @Nullable
        Write<V> clear;

        long count;

        synchronized long add(@Nullable K key, @Nullable V value) {
            Write<V> write = new Write<>(++count, value);
            if (key == null) {
                byKey.clear();
                clear = write;
            } else {
                byKey.remove(key);
                byKey.put(key, write);
            }
            return count;
        }

        /** The loop applies writes in their order. Returns whether none is left. */
        synchronized boolean removeUpTo(long number) {
            if (clear != null && clear.number() <= number) {
                clear = null;
            }
            Iterator<Write<V>> oldest = byKey.values().iterator();
            while (oldest.hasNext() && oldest.next().number() <= number) {
                oldest.remove();
            }
            return clear == null && byKey.isEmpty();
        }

        synchronized @Nullable Write<V> get(K key) {
            return byKey.getOrDefault(key, clear);
        }

        synchronized Snapshot<K, V> snapshot() {
            return new Snapshot<>(clear != null, new HashMap<>(byKey));
        }
    }

    /**
     * Keeps a write of the calling thread pending until its command has completed.
     *
     * @param key null if all keys are removed
     * @param value null for a removal
     * @return a future with the result of {@code outcome}, completed after the pending write is removed
     */
    public <T> CompletableFuture<T> add(String name, @Nullable K key, @Nullable V value, CompletableFuture<T> outcome) {
        // A write that has already succeeded must still remove earlier ones, whose futures may complete after its own.
        if (outcome.isCompletedExceptionally()) {
            return outcome;
        }
        Scope scope = new Scope(Thread.currentThread(), name);
        long[] number = new long[1];
        Writes<K, V> added = scopes.compute(scope, (same, before) -> {
            Writes<K, V> writes = before == null ? new Writes<>() : before;
            number[0] = writes.add(key, value);
            return writes;
        });
        return outcome.whenComplete((result, failure) -> scopes.computeIfPresent(
                scope, (same, writes) -> writes == added && writes.removeUpTo(number[0]) ? null : writes));
    }

    /** The last write of the calling thread that concerns a key; null if none is in progress. */
    public @Nullable Write<V> get(String name, K key) {
        Writes<K, V> writes = ofCurrentThread(name);
        return writes == null ? null : writes.get(key);
    }

    /** Whether the calling thread has a write in progress. */
    public boolean hasAny(String name) {
        return ofCurrentThread(name) != null;
    }

    /** The writes of the calling thread; null if none is in progress. */
    public @Nullable Snapshot<K, V> snapshot(String name) {
        Writes<K, V> writes = ofCurrentThread(name);
        return writes == null ? null : writes.snapshot();
    }

    private @Nullable Writes<K, V> ofCurrentThread(String name) {
        return scopes.isEmpty() ? null : scopes.get(new Scope(Thread.currentThread(), name));
    }

    /** The node has started again: no write of its last run is in progress. */
    public void clear() {
        scopes.clear();
    }
}
