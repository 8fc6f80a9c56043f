package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.client.map.MapKeys.SerializedKey;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.map.MapsView;
import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Caches what {@code get} has computed for immutable keys: their serialized form, and their value if that is immutable
 * too. It serves all maps of one run of a node. It takes only memory that the entries leave unused, at most a quarter
 * of their budget, and the garbage collector may discard it. Any thread; its table is a concurrent map.
 */
final class ReadCache {

    private static final int BUDGET_SHARE = 4;
    /** The heap of a cached read without its key, its value and their bytes. */
    private static final int READ_BYTES = 224;
    /** A full cache is cleared after so many misses for each of its reads, because other keys are in use by then. */
    private static final int MISSES_PER_READ = 16;

    private final MapsView view;
    private final MemoryBudget budget;

    private volatile SoftReference<Table> table = new SoftReference<>(null);

    /** The result of a {@code get}. */
    static final class Read {

        final SerializedKey key;
        final ByteString bytes;
        /** Null if it is mutable. */
        final @Nullable Object value;
        /** The latest {@link MapsView#revision} in which the key is known to have had these bytes. */
        volatile long revision;

        private final long heapSize;

        private Read(SerializedKey key, ByteString bytes, @Nullable Object value, long revision, long heapSize) {
            this.key = key;
            this.bytes = bytes;
            this.value = value;
            this.revision = revision;
            this.heapSize = heapSize;
        }
    }

    /** The reader stands for a map and its formats. */
    private record ReaderKey(Object reader, Object key) {}

    private static final class Table {
        final Map<ReaderKey, Read> reads = new ConcurrentHashMap<>();
        final AtomicLong bytes = new AtomicLong();
        final AtomicLong misses = new AtomicLong();
    }

    /** Creates an empty cache for the entries of a view, which are counted against that budget. */
    ReadCache(MapsView view, MemoryBudget budget) {
        this.view = view;
        this.budget = budget;
    }

    boolean isOf(MapsView other) {
        return view.equals(other);
    }

    /** The last read of a key; null if it is not cached. */
    @Nullable
    Read get(Object reader, Object key) {
        Table current = table.get();
        return current == null ? null : current.reads.get(new ReaderKey(reader, key));
    }

    /** Caches a read, if its key is immutable and there is room. */
    void put(Object reader, Object key, SerializedKey serialized, ByteString bytes, Object value, long revision) {
        Table current = table.get();
        if (current != null && current.bytes.get() > room()) {
            if (current.misses.incrementAndGet() > (long) MISSES_PER_READ * current.reads.size()) {
                table.clear();
            }
            return;
        }
        long ofKey = Immutability.heapSize(key);
        if (ofKey == Immutability.MUTABLE) {
            return;
        }
        if (current == null) {
            current = new Table();
            table = new SoftReference<>(current);
        }
        long ofValue = Immutability.heapSize(value);
        boolean shared = ofValue != Immutability.MUTABLE;
        // The identity of a key is a second copy of it. The bytes of a value may outlast its entry.
        long size = READ_BYTES + 2 * (ofKey + serialized.form().size()) + bytes.size() + (shared ? ofValue : 0);
        Read read = new Read(serialized, bytes, shared ? value : null, revision, size);
        Read replaced = current.reads.put(new ReaderKey(reader, key), read);
        current.bytes.addAndGet(size - (replaced == null ? 0 : replaced.heapSize));
    }

    /** Forgets a key that has no value any more, or another one. */
    void remove(Object reader, Object key) {
        Table current = table.get();
        Read removed = current == null ? null : current.reads.remove(new ReaderKey(reader, key));
        if (current != null && removed != null) {
            current.bytes.addAndGet(-removed.heapSize);
        }
    }

    /** Clears the cache if the entries have grown into its memory. */
    void yieldToEntries() {
        Table current = table.get();
        if (current != null && current.bytes.get() > free()) {
            table.clear();
        }
    }

    /** Half of what is free, so that the next few entries do not clear the cache. */
    private long room() {
        return Math.min(budget.max() / BUDGET_SHARE, free() / 2);
    }

    private long free() {
        return budget.max() - budget.used() - budget.lent();
    }
}
