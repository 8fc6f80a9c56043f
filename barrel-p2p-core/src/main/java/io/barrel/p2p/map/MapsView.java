package io.barrel.p2p.map;

import com.google.protobuf.ByteString;
import io.barrel.p2p.replica.PendingWrites;
import io.barrel.p2p.replica.ReplicaEntry;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The values of all maps that applications read. Written on the loop, read by any thread. */
final class MapsView {

    private final Map<String, Content> maps = new ConcurrentHashMap<>();

    /** A value, and the entry whose bytes it shares. */
    private record Shown(ReplicaEntry entry, ByteString value) {}

    private static final class Content {

        /** Replaced as a whole when the map is cleared. */
        volatile Map<ByteString, Shown> shown = new ConcurrentHashMap<>();

        final Set<ByteString> hidden = ConcurrentHashMap.newKeySet();

        boolean isEmpty() {
            return shown.isEmpty() && hidden.isEmpty();
        }
    }

    /** The value of a key; null if it has none. */
    @Nullable
    ByteString get(String map, ByteString key) {
        Content content = maps.get(map);
        Shown shown = content == null ? null : content.shown.get(key);
        return shown == null ? null : shown.value();
    }

    /** The keys that have a value; changes with the map. */
    Set<ByteString> keys(String map) {
        Content content = maps.get(map);
        return content == null ? Set.of() : content.shown.keySet();
    }

    int size(String map) {
        return keys(map).size();
    }

    /** The size of a map when these writes, of which any may have been carried out, all are. */
    synchronized int size(String map, PendingWrites.Snapshot<ByteString, ByteString> pending) {
        Set<ByteString> keys = pending.clear() ? Set.of() : keys(map);
        int size = keys.size();
        for (Map.Entry<ByteString, PendingWrites.Write<ByteString>> write :
                pending.writes().entrySet()) {
            size += (write.getValue().value() == null ? 0 : 1) - (keys.contains(write.getKey()) ? 1 : 0);
        }
        return size;
    }

    /** Whether a map has a value that is older than a version. */
    boolean hasOlder(String map, ByteString version) {
        Content content = maps.get(map);
        return content != null
                && content.shown.values().stream()
                        .anyMatch(shown -> MapRules.isOlder(shown.entry().version(), version));
    }

    List<MapStatus> maps() {
        return maps.entrySet().stream()
                .filter(map -> !map.getKey().equals(LockMap.NAME))
                .sorted(Map.Entry.comparingByKey())
                .map(map -> new MapStatus(
                        map.getKey(),
                        map.getValue().shown.size(),
                        map.getValue().hidden.size()))
                .toList();
    }

    /** Shows the value of a key; returns whether it was another one before. */
    synchronized boolean show(MapKey key, ReplicaEntry entry, ByteString value) {
        Content content = maps.computeIfAbsent(key.map(), name -> new Content());
        content.hidden.remove(key.key());
        // The map keeps the first key that it is given, which must not share the bytes of a value that is replaced
        // later.
        ByteString own = content.shown.containsKey(key.key()) ? key.key() : copy(key.key());
        Shown before = content.shown.put(own, new Shown(entry, value));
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
        if (unknown) {
            content.hidden.add(copy(key.key()));
        } else {
            content.hidden.remove(key.key());
        }
        boolean changed = content.shown.remove(key.key()) != null;
        if (content.isEmpty()) {
            maps.remove(key.map());
        }
        return changed;
    }

    /** Removes what is older than a version from a map; returns the keys that had a value. */
    Collection<ByteString> clear(String map, ByteString version) {
        Content content = maps.get(map);
        if (content == null) {
            return List.of();
        }
        Map<ByteString, Shown> before = content.shown;
        Map<ByteString, Shown> after = new ConcurrentHashMap<>();
        before.forEach((key, shown) -> {
            if (!MapRules.isOlder(shown.entry().version(), version)) {
                after.put(key, shown);
            }
        });
        content.shown = after;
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
