package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.client.map.MapKeys.SerializedKey;
import io.barrel.p2p.internal.client.map.ReadCache.Read;
import io.barrel.p2p.internal.protocol.replica.PendingWrites;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.map.MapChange;
import io.barrel.p2p.internal.state.map.MapsView;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.MapListener;
import io.barrel.p2p.map.MapOptions;
import io.barrel.p2p.map.ReplicatedMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link ReplicatedMap}. Of the {@linkplain MapKeys serialized forms of a key} the one written last wins,
 * and {@link #remove} removes all. Any thread.
 */
final class MapClient<K, V> implements ReplicatedMap<K, V> {

    /** A batch of {@link #putAll} ends at either limit, and then takes a quarter of the smallest budget for changes. */
    private static final int BATCH_ENTRIES = 1_000;

    private static final int BATCH_BYTES = 512 << 10;

    private final MapsClient maps;
    private final String name;
    private final MapKeys<K> keys;
    private final MapSerializer<V> values;
    private final MapOptions options;
    private final Reader reader;

    /** Objects with equal readers share their cached reads, so a program may open its map for each call. */
    private record Reader(String map, MapFormat<?> keys, MapFormat<?> values) {}

    private record SerializedEntry(SerializedKey key, ByteString value) {}

    MapClient(MapsClient maps, String name, MapFormat<K> keys, MapFormat<V> values, MapOptions options) {
        this.maps = maps;
        this.name = name;
        this.keys = new MapKeys<>(name, keys);
        this.values = MapSerializer.ofValues(name, values);
        this.options = options;
        this.reader = new Reader(name, keys, values);
    }

    @Override
    public String name() {
        return name;
    }

    MapKeys<K> keys() {
        return keys;
    }

    /** Whether the node runs, and has values. */
    boolean isRunning() {
        return maps.isRunning();
    }

    @Override
    public Optional<V> get(K key) {
        keys.serializer().checkNotNull(key);
        MapsView view = maps.view(name);
        // A thread reads its own writes, which no other thread may get from the cache.
        ReadCache cache = maps.pending().hasAny(name) ? null : maps.cache(view);
        Read cached = cache == null ? null : cache.get(reader, key);
        long revision = view.revision();
        if (cached != null && cached.revision == revision && revision % 2 == 0) {
            return Optional.of(valueOf(cached));
        }
        SerializedKey serialized = cached == null ? keys.of(key) : cached.key;
        ByteString bytes = current(view, serialized);
        if (cached != null && cached.bytes.equals(bytes)) {
            cached.revision = revision;
            return Optional.of(valueOf(cached));
        }
        if (cache != null && cached != null) {
            cache.remove(reader, key);
        }
        if (bytes == null) {
            return Optional.empty();
        }
        V value = decode(serialized, bytes);
        if (cache != null) {
            cache.put(reader, key, serialized, bytes, value, revision);
        }
        return Optional.of(value);
    }

    @SuppressWarnings("unchecked") // an equal format has decoded it
    private V valueOf(Read cached) {
        return cached.value == null ? decode(cached.key, cached.bytes) : (V) cached.value;
    }

    private V decode(SerializedKey key, ByteString bytes) {
        try {
            return values.read(bytes);
        } catch (Exception e) {
            maps.unreadable().add(name, view -> bytes.equals(stored(view, key)), "value", e);
            throw UnreadableEntries.failure(name, e);
        }
    }

    /** The value of a key as the calling thread sees it. */
    private @Nullable ByteString current(MapsView view, SerializedKey key) {
        ByteString writtenForm = pendingForm(key);
        PendingWrites.Write<ByteString> pendingWrite =
                maps.pending().get(name, writtenForm == null ? key.form() : writtenForm);
        if (pendingWrite != null) {
            return pendingWrite.value();
        }
        ByteString value = stored(view, key);
        if (value == null) {
            if (view.isOfLaterRelease(name, key.form())) {
                throw UnreadableEntries.failureOfLaterRelease(name);
            }
            maps.onMiss(name);
        }
        return value;
    }

    /** Whether a later release has written the value of a key in a form that this one does not know. */
    boolean isOfLaterRelease(SerializedKey key) {
        return maps.running()
                .filter(view -> view.isOfLaterRelease(name, key.form()))
                .isPresent();
    }

    /** The value of a key without the writes that are in progress. Never waits. */
    @Nullable
    ByteString stored(SerializedKey key) {
        return maps.running().map(view -> stored(view, key)).orElse(null);
    }

    private @Nullable ByteString stored(MapsView view, SerializedKey key) {
        List<ByteString> forms = keys.forms(view, key);
        while (!forms.isEmpty()) {
            ByteString latest = view.latest(name, forms);
            ByteString value = latest == null ? null : view.get(name, latest);
            if (value != null) {
                return value;
            }
            // Another serialized form of the key may have replaced these forms meanwhile.
            List<ByteString> now = keys.forms(view, key);
            forms = now.equals(forms) ? List.of() : now;
        }
        return view.get(name, key.form());
    }

    /** The form in which the calling thread has last written a key, while that write is in progress. */
    private @Nullable ByteString pendingForm(SerializedKey key) {
        Object identity = key.identity();
        PendingWrites.Write<ByteString> pendingWrite =
                identity == null ? null : maps.pendingForms().get(name, identity);
        return pendingWrite == null ? null : pendingWrite.value();
    }

    /** The other forms under which a key is stored. */
    private List<ByteString> otherForms(SerializedKey key) {
        if (key.identity() == null) {
            return List.of();
        }
        Set<ByteString> forms = new HashSet<>();
        Optional.ofNullable(pendingForm(key)).ifPresent(forms::add);
        maps.running().ifPresent(view -> forms.addAll(keys.forms(view, key)));
        forms.remove(key.form());
        return List.copyOf(forms);
    }

    /** The key for its bytes; empty if it cannot be read. */
    Optional<K> readKey(ByteString key) {
        return read(key, keys.serializer(), "key", view -> view.get(name, key) != null);
    }

    /** The value for its bytes; empty if there are none, or they cannot be read. */
    Optional<V> readValue(SerializedKey key, @Nullable ByteString value) {
        return value == null ? Optional.empty() : read(value, values, "value", view -> value.equals(stored(view, key)));
    }

    private <T> Optional<T> read(
            ByteString bytes, MapSerializer<T> serializer, String what, Predicate<MapsView> isPresent) {
        try {
            return Optional.of(serializer.read(bytes));
        } catch (Exception e) {
            maps.unreadable().add(name, isPresent, what, e);
            return Optional.empty();
        }
    }

    @Override
    public CompletionStage<Void> put(K key, V value) {
        return put(key, value, defaultTtlMillis(), false);
    }

    private long defaultTtlMillis() {
        Duration timeToLive = options.timeToLive();
        return timeToLive == null ? 0 : timeToLive.toMillis();
    }

    @Override
    public CompletionStage<Void> put(K key, V value, Duration timeToLive) {
        if (timeToLive.compareTo(MapOptions.MIN_TTL) < 0 || timeToLive.compareTo(MapOptions.MAX_TTL) > 0) {
            throw new IllegalArgumentException("timeToLive is from 1 ms to 3,650 days, found " + timeToLive);
        }
        return put(key, value, timeToLive.toMillis(), false);
    }

    @Override
    public CompletionStage<Void> putEphemeral(K key, V value) {
        return put(key, value, 0, true);
    }

    @Override
    public CompletionStage<Void> putKeepingExpiry(K key, V value) {
        SerializedEntry entry = serialize(key, value);
        return maps.writeUnreported(
                name, port -> maps.apply(port, put(entry, MapChange.Put.KEEP_EXPIRY, false), entry.key()));
    }

    private CompletionStage<Void> put(K key, V value, long ttlMillis, boolean ephemeral) {
        SerializedEntry entry = serialize(key, value);
        return maps.write(name, port -> maps.apply(port, put(entry, ttlMillis, ephemeral), entry.key()));
    }

    private MapChange put(SerializedEntry entry, long ttlMillis, boolean ephemeral) {
        SerializedKey key = entry.key();
        // A longer form may have a field that this program does not know, and be another key for its writer.
        List<ByteString> replaced = new ArrayList<>(otherForms(key));
        replaced.removeIf(form -> form.size() > key.form().size());
        return new MapChange.Put(name, key.form(), entry.value(), ttlMillis, ephemeral, options.maxEntries(), replaced);
    }

    private SerializedEntry serialize(K key, V value) {
        SerializedKey serialized = keys.of(key);
        ByteString bytes = values.writeReadable(value);
        if (serialized.identity() == null && !keys.serializer().isVerbatim()) {
            // Logs a key that cannot be read. It is accepted, because get and remove work with it.
            readKey(serialized.form());
        }
        return new SerializedEntry(serialized, bytes);
    }

    @Override
    public CompletionStage<Void> putAll(Map<? extends K, ? extends V> entries) {
        List<List<SerializedEntry>> batches = new ArrayList<>();
        List<SerializedEntry> batch = new ArrayList<>();
        int bytes = 0;
        for (Map.Entry<? extends K, ? extends V> entry : entries.entrySet()) {
            SerializedEntry next = serialize(entry.getKey(), entry.getValue());
            int size = next.key().form().size() + next.value().size();
            if (batches.isEmpty() || batch.size() == BATCH_ENTRIES || bytes + size > BATCH_BYTES) {
                batch = new ArrayList<>();
                batches.add(batch);
                bytes = 0;
            }
            batch.add(next);
            bytes += size;
        }
        if (batches.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        // Dependent stages inherit the class of the first, so waiting for them advances virtual time.
        CompletionStage<Void> written = putBatch(batches.get(0));
        for (List<SerializedEntry> next : batches.subList(1, batches.size())) {
            written = written.thenCompose(previous -> putBatch(next));
        }
        // A stage that the caller cancels or times out skips its function, so the caller gets one without any.
        return written.thenApply(Function.identity());
    }

    private CompletionStage<Void> putBatch(List<SerializedEntry> batch) {
        long ttlMillis = defaultTtlMillis();
        return maps.write(
                name,
                port -> port.awaitable(CompletableFuture.allOf(batch.stream()
                        .map(entry -> maps.apply(port, put(entry, ttlMillis, false), entry.key()))
                        .toArray(CompletableFuture<?>[]::new))));
    }

    @Override
    public CompletionStage<Void> remove(K key) {
        SerializedKey removed = keys.of(key);
        return maps.write(
                name,
                port -> maps.apply(port, new MapChange.Remove(name, removed.form(), otherForms(removed)), removed));
    }

    @Override
    public CompletionStage<Void> clear() {
        return maps.write(name, port -> maps.apply(port, new MapChange.Clear(name), null));
    }

    @Override
    public int size() {
        MapsView view = maps.view(name);
        PendingWrites.Snapshot<ByteString, ByteString> pendingWrite =
                maps.pending().snapshot(name);
        if (pendingWrite != null && pendingWrite.clear()) {
            return view.size(name, pendingWrite);
        }
        int forms = pendingWrite == null ? view.size(name) : view.size(name, pendingWrite);
        Set<ByteString> written =
                pendingWrite == null ? Set.of() : pendingWrite.writes().keySet();
        return Math.max(0, forms - superseded(view, written).size());
    }

    /** The forms that do not count, because their key has a later one. Leaves out those that this thread is writing. */
    private Set<ByteString> superseded(MapsView view, Set<ByteString> written) {
        Set<ByteString> superseded = new HashSet<>();
        for (List<ByteString> forms : keys.duplicates(view)) {
            List<ByteString> left =
                    forms.stream().filter(form -> !written.contains(form)).toList();
            superseded.addAll(left);
            superseded.remove(view.latest(name, left));
        }
        return superseded;
    }

    @Override
    public Map<K, V> snapshot() {
        MapsView view = maps.view(name);
        Map<K, V> all = new HashMap<>();
        PendingWrites.Snapshot<ByteString, ByteString> pendingWrite =
                maps.pending().snapshot(name);
        Map<ByteString, PendingWrites.Write<ByteString>> written =
                pendingWrite == null ? Map.of() : pendingWrite.writes();
        if (pendingWrite == null || !pendingWrite.clear()) {
            Set<ByteString> superseded = superseded(view, written.keySet());
            for (ByteString key : view.keys(name)) {
                if (!written.containsKey(key) && !superseded.contains(key)) {
                    add(all, key, view.get(name, key));
                }
            }
        }
        written.forEach((key, write) -> add(all, key, write.value()));
        return all;
    }

    private void add(Map<K, V> all, ByteString key, @Nullable ByteString bytes) {
        readValue(new SerializedKey(key, null), bytes)
                .ifPresent(value -> readKey(key).ifPresent(read -> all.put(read, value)));
    }

    @Override
    public Subscription listen(MapListener<K, V> listener) {
        return maps.listen(this, null, listener);
    }

    @Override
    public Subscription listen(K key, MapListener<K, V> listener) {
        return maps.listen(this, new MapListenerDispatcher.OneKey<>(key, keys.of(key)), listener);
    }

    @Override
    public String toString() {
        return "ReplicatedMap[" + name + "]";
    }
}
