package io.barrel.p2p.internal.state.map;

import io.barrel.p2p.internal.protocol.replica.PendingWrites;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.MapStatus;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of all maps that applications read. The loop writes its concurrent maps under its monitor. Any thread
 * reads them, and takes the monitor only to add an index or to count with pending writes.
 */
public final class MapsView {

    /** How many key formats of one map have an index. An application normally has one. */
    private static final int MAX_INDEXES = 4;

    private final Map<String, Content> maps = new ConcurrentHashMap<>();

    private final AtomicLong revision = new AtomicLong();

    /** A value, and the entry whose bytes it shares. */
    private record VisibleValue(ReplicaEntry entry, ByteString value) {}

    private record Indexed(MapFormat<?> format, KeyIndex index) {}

    private static final class Content {

        /** Replaced as a whole when the map is cleared. */
        volatile Map<ByteString, VisibleValue> visible = new ConcurrentHashMap<>();

        final Set<ByteString> hidden = ConcurrentHashMap.newKeySet();

        /** By the format of the keys. Replaced under the lock of the view. */
        volatile List<Indexed> indexes = List.of();

        void keyChanged(ByteString key, boolean added) {
            indexes.forEach(indexed -> indexed.index().changed(key, added));
        }

        boolean isEmpty() {
            return visible.isEmpty() && hidden.isEmpty();
        }
    }

    /** A number that grows with each change of any map. It is odd while a change is made, as in a seqlock. */
    public long revision() {
        return revision.get();
    }

    /** The value of a key; null if it has none. */
    public @Nullable ByteString get(String map, ByteString key) {
        Content content = maps.get(map);
        VisibleValue visible = content == null ? null : content.visible.get(key);
        return visible == null ? null : visible.value();
    }

    /** Whether a key has a value that this release does not understand. */
    public boolean isOfLaterRelease(String map, ByteString key) {
        Content content = maps.get(map);
        return content != null && content.hidden.contains(key);
    }

    /** Which of these keys was written last; null if none has a value. */
    public @Nullable ByteString latest(String map, List<ByteString> keys) {
        Content content = maps.get(map);
        ByteString latest = null;
        ByteString version = ByteString.EMPTY;
        for (ByteString key : keys) {
            VisibleValue visible = content == null ? null : content.visible.get(key);
            if (visible != null && MapRules.isOlder(version, visible.entry().version())) {
                latest = key;
                version = visible.entry().version();
            }
        }
        return latest;
    }

    /**
     * The index of the keys of a map, shared by all users of equal formats; null if the map is empty. Not on the loop.
     *
     * @param identify for a new {@link KeyIndex}
     */
    public @Nullable KeyIndex index(String map, MapFormat<?> format, Function<ByteString, Object> identify) {
        Content content = maps.get(map);
        if (content == null) {
            return null;
        }
        while (true) {
            List<Indexed> known = content.indexes;
            for (Indexed indexed : known) {
                if (indexed.format().equals(format)) {
                    return indexed.index();
                }
            }
            KeyIndex index = new KeyIndex(identify);
            if (addIndex(content, known, new Indexed(format, index))) {
                return index;
            }
        }
    }

    /** Adds an index, and drops the oldest if there are too many. Returns false if another thread has changed them. */
    @SuppressWarnings("ReferenceEquality") // equals of a format is user code, which must not run under this lock
    private synchronized boolean addIndex(Content content, List<Indexed> expected, Indexed added) {
        if (content.indexes != expected) {
            return false;
        }
        content.visible.keySet().forEach(key -> added.index().changed(key, true));
        content.indexes = Stream.concat(Stream.of(added), expected.stream())
                .limit(MAX_INDEXES)
                .toList();
        return true;
    }

    /** The keys that have a value; changes with the map. */
    public Set<ByteString> keys(String map) {
        Content content = maps.get(map);
        return content == null ? Set.of() : content.visible.keySet();
    }

    public int size(String map) {
        return keys(map).size();
    }

    /** The size that a map has once all pending writes are applied. Some of them may be applied already. */
    public synchronized int size(String map, PendingWrites.Snapshot<ByteString, ByteString> pending) {
        Set<ByteString> keys = pending.clear() ? Set.of() : keys(map);
        int size = keys.size();
        for (Map.Entry<ByteString, PendingWrites.Write<ByteString>> write :
                pending.writes().entrySet()) {
            size += (write.getValue().value() == null ? 0 : 1) - (keys.contains(write.getKey()) ? 1 : 0);
        }
        return size;
    }

    /** What a function makes of the key and the value of each entry. Changes with the map. */
    public <T> Stream<T> entries(String map, BiFunction<ByteString, ByteString, T> entry) {
        Content content = maps.get(map);
        return content == null
                ? Stream.empty()
                : content.visible.entrySet().stream()
                        .map(visible ->
                                entry.apply(visible.getKey(), visible.getValue().value()));
    }

    /** Whether a map has a value that is older than a version. */
    boolean hasOlder(String map, ByteString version) {
        Content content = maps.get(map);
        return content != null
                && content.visible.values().stream()
                        .anyMatch(visible -> MapRules.isOlder(visible.entry().version(), version));
    }

    public List<MapStatus> maps() {
        return maps.entrySet().stream()
                .filter(map -> !map.getKey().equals(LockMap.NAME))
                .sorted(Map.Entry.comparingByKey())
                .map(map -> new MapStatus(
                        map.getKey(),
                        map.getValue().visible.size(),
                        map.getValue().hidden.size()))
                .toList();
    }

    /** Makes the value of a key visible; returns whether it has changed. */
    synchronized boolean put(MapKey key, ReplicaEntry entry, ByteString value) {
        revision.incrementAndGet();
        Content content = maps.computeIfAbsent(key.map(), name -> new Content());
        content.hidden.remove(key.key());
        // The map keeps the first key that it is given, which must not share the bytes of a value that is replaced
        // later.
        ByteString ownedKey = content.visible.containsKey(key.key()) ? key.key() : copy(key.key());
        VisibleValue before = content.visible.put(ownedKey, new VisibleValue(entry, value));
        if (before == null) {
            content.keyChanged(ownedKey, true);
        }
        revision.incrementAndGet();
        return before == null || !before.value().equals(value);
    }

    /**
     * Hides a key; returns whether it had a value before.
     *
     * @param unknown whether it has a value that this version does not understand
     */
    synchronized boolean hide(MapKey key, boolean unknown) {
        Content content = unknown ? maps.computeIfAbsent(key.map(), name -> new Content()) : maps.get(key.map());
        if (content == null) {
            return false;
        }
        revision.incrementAndGet();
        if (unknown) {
            content.hidden.add(copy(key.key()));
        } else {
            content.hidden.remove(key.key());
        }
        boolean changed = content.visible.remove(key.key()) != null;
        if (changed) {
            content.keyChanged(copy(key.key()), false);
        }
        if (content.isEmpty()) {
            maps.remove(key.map());
        }
        revision.incrementAndGet();
        return changed;
    }

    /** Removes what is older than a version from a map; returns the keys that had a value. */
    synchronized Collection<ByteString> clear(String map, ByteString version) {
        Content content = maps.get(map);
        if (content == null) {
            return List.of();
        }
        Map<ByteString, VisibleValue> before = content.visible;
        Map<ByteString, VisibleValue> after = new ConcurrentHashMap<>();
        before.forEach((key, visible) -> {
            if (!MapRules.isOlder(visible.entry().version(), version)) {
                after.put(key, visible);
            }
        });
        revision.incrementAndGet();
        content.visible = after;
        content.indexes = List.of();
        revision.incrementAndGet();
        return after.isEmpty()
                ? before.keySet()
                : before.keySet().stream()
                        .filter(key -> !after.containsKey(key))
                        .toList();
    }

    /** A key that does not keep the bytes of its entry in the heap. */
    static ByteString copy(ByteString key) {
        return ByteString.copyFrom(key.asReadOnlyByteBuffer());
    }
}
