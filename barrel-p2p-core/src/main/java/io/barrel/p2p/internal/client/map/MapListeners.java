package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The listeners of all maps, indexed so that a change reaches only those that it may concern.
 *
 * <p>Any thread may add or remove a listener, under its monitor. The loop reads the concurrent indexes without a lock.
 */
final class MapListeners {

    private final Set<MapListenerDispatcher<?, ?>> all = new LinkedHashSet<>();
    private final Map<Subject, List<MapListenerDispatcher<?, ?>>> bySubject = new ConcurrentHashMap<>();

    /** How many listeners of each map have an {@link MapListenerDispatcher#exactKey}. */
    private final Map<String, Integer> exact = new ConcurrentHashMap<>();

    /** One key of a map, or all of them. */
    private record Subject(String map, @Nullable ByteString key) {}

    synchronized void add(MapListenerDispatcher<?, ?> listener) {
        all.add(listener);
        Subject subject = new Subject(listener.map(), listener.exactKey());
        bySubject.computeIfAbsent(subject, key -> new CopyOnWriteArrayList<>()).add(listener);
        if (subject.key() != null) {
            exact.merge(subject.map(), 1, Integer::sum);
        }
    }

    synchronized void remove(MapListenerDispatcher<?, ?> listener) {
        if (!all.remove(listener)) {
            return;
        }
        Subject subject = new Subject(listener.map(), listener.exactKey());
        bySubject.computeIfPresent(subject, (key, known) -> known.remove(listener) && known.isEmpty() ? null : known);
        if (subject.key() != null) {
            exact.computeIfPresent(subject.map(), (map, count) -> count == 1 ? null : count - 1);
        }
    }

    /** All listeners, in the order in which they were added. */
    synchronized List<MapListenerDispatcher<?, ?>> all() {
        return List.copyOf(all);
    }

    /** The values of these keys of a map have changed. Takes no lock. */
    void notifyOf(String map, Collection<ByteString> keys) {
        notifyOf(new Subject(map, null), keys);
        if (exact.containsKey(map)) {
            keys.forEach(key -> notifyOf(new Subject(map, key), List.of(key)));
        }
    }

    private void notifyOf(Subject subject, Collection<ByteString> keys) {
        bySubject.getOrDefault(subject, List.of()).forEach(listener -> listener.notifyOf(keys));
    }
}
