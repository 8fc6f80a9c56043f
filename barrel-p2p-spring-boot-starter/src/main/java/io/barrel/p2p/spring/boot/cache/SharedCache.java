package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.internal.state.eviction.EvictionBus;
import io.barrel.p2p.spring.boot.cache.HashedKey.Schema;
import io.barrel.p2p.spring.boot.cache.RecentEvictions.Change;
import io.barrel.p2p.spring.boot.cache.WritesInProgress.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.support.NoOpCache;

/**
 * One cache on this node, and its exchange of evictions with other nodes. A value that was read before a change of its
 * key does not survive it: a change is recorded before the key is removed, and the record is checked after a value was
 * added. Until then, {@link WritesInProgress} hides the value from readers.
 *
 * <p>Any thread may call it, and its parts guard their own state. Its monitor only orders the calls of {@link
 * #onEviction}.
 */
final class SharedCache {

    private final String name;
    private final Consumer<List<Eviction>> publisher;
    private final EvictionBus bus;
    private final CacheKeys keys;
    private final CacheWarnings warnings;
    private final RecentEvictions recent = new RecentEvictions();
    private final KnownKeys known = new KnownKeys(key -> store().contains(key));
    private final WritesInProgress writes = new WritesInProgress();
    private final RecentPuts puts = new RecentPuts();
    private final ProvisionalKeys provisional = new ProvisionalKeys(this::evictLocally);

    /** The schemas of all keys that this cache ever hashed, by {@link Schema#type}. */
    private final Map<KeyHash, Schema> schemas = new ConcurrentHashMap<>();

    private volatile boolean used;
    private volatile CacheStore store;

    /** Null if the values of the store expire. */
    private volatile @Nullable PeriodicClear periodicClear;

    /** Takes the place of the clock for a hit; null unless the store has a {@link PauseCheckingTicker}. */
    private volatile @Nullable BooleanSupplier isHitStale;

    /** Creates a cache without a store: it holds no value, but records evictions. */
    SharedCache(
            String name, Consumer<List<Eviction>> publisher, EvictionBus bus, CacheKeys keys, CacheWarnings warnings) {
        this.bus = bus;
        this.name = name;
        this.publisher = publisher;
        this.keys = keys;
        this.warnings = warnings;
        this.store = new CacheStore(new NoOpCache(name));
    }

    /** Creates another cache, which knows when this one was last cleared. */
    SharedCache derive(String otherName, Consumer<List<Eviction>> otherPublisher) {
        SharedCache other = new SharedCache(otherName, otherPublisher, bus, keys, warnings);
        other.recent.inherit(recent);
        return other;
    }

    String name() {
        return name;
    }

    /** The store, which may have provisional values that are due. */
    CacheStore store() {
        return store;
    }

    /** Whether this cache ever had a value. Values that bypass it count once they are read through it. */
    boolean isUsed() {
        return used;
    }

    /** The store, without the values that have expired. */
    CacheStore readStore() {
        provisional.evictDue();
        if (periodicClear != null) {
            clearIfDue(bus.millis());
        }
        return store;
    }

    private void clearIfDue(long now) {
        PeriodicClear periodic = periodicClear;
        if (periodic != null && periodic.poll(now)) {
            clearLocally();
        }
    }

    /** The store, for adding a value. */
    Cache writeStore() {
        used = true;
        return readStore().cache();
    }

    /**
     * Removes a key if its value must not be served, and returns whether it did: a change has overtaken a write that is
     * still in progress, or the node may have missed an eviction.  It reads the clock at most once.
     */
    boolean evictIfStale(Object key) {
        provisional.evictDue();
        boolean stale = writes.isOvertaken(key);
        long validUntil = bus.validUntil();
        if (validUntil != Long.MAX_VALUE || periodicClear != null) {
            long now = bus.millis();
            clearIfDue(now);
            stale |= now >= validUntil;
        }
        if (stale) {
            evictLocally(key);
        }
        return stale;
    }

    /** As {@link CacheStore#peek}. */
    @Nullable
    ValueWrapper peek(Object key) {
        return evictIfStale(key) ? null : store.peek(key);
    }

    @Nullable
    ValueWrapper getIfPresent(Object key) {
        BooleanSupplier stale = isHitStale;
        ValueWrapper value;
        if (stale == null || writes.isOvertaken(key)) {
            value = evictIfStale(key) ? null : store.getIfPresent(key);
        } else {
            value = readStore().getIfPresent(key);
            value = stale.getAsBoolean() ? null : value;
        }
        if (value != null && !used) {
            used = true;
            warnings.isBypassed(name);
        }
        return value;
    }

    /** @param clearPeriod null if the store needs no {@link PeriodicClear} */
    void setStore(CacheStore newStore, @Nullable Duration clearPeriod) {
        isHitStale = null;
        periodicClear = clearPeriod == null ? null : new PeriodicClear(clearPeriod, bus.millis());
        store = newStore;
        newStore.initialKeys().forEach(key -> index(hash(key)));
    }

    void checkHitsWith(BooleanSupplier isStale) {
        isHitStale = isStale;
    }

    /** A time before all changes in the future. To be taken before a value is read from its source. */
    long now() {
        return recent.latest();
    }

    /** Whether a key changed after that time. */
    boolean isChanged(Object key, long since) {
        return recent.latest() > since && recent.isChanged(hash(key), null, since);
    }

    private HashedKey hash(Object key) {
        HashedKey hashed = keys.hash(name, key);
        hashed.schemas().forEach(schema -> schemas.putIfAbsent(schema.type(), schema));
        return hashed;
    }

    /** Adds a value that was loaded, unless its key has changed since. */
    void putLoaded(Object key, @Nullable Object value, long since) {
        putLoaded(key, value, since, () -> writeStore().put(key, value));
    }

    /** As {@link #putLoaded(Object, Object, long)}, for the value of a loader that the cache has called. */
    void putFromLoader(Object key, @Nullable Object value, long since) {
        used = true;
        putLoaded(key, value, since, () -> readStore().putFromLoader(key, value));
    }

    private void putLoaded(Object key, @Nullable Object value, long since, Runnable put) {
        HashedKey hashed = hash(key);
        Write write = writes.begin(key, () -> recent.isChanged(hashed, null, since));
        try {
            if (!recent.isChanged(hashed, null, since)) {
                put.run();
                confirm(hashed, value, null, since);
            }
        } finally {
            writes.end(write);
        }
    }

    /** The store has received a value from elsewhere. Removes it if its key has changed since. */
    void confirm(Object key, @Nullable Object value, long since) {
        confirm(hash(key), value, null, since);
    }

    private boolean confirm(HashedKey key, @Nullable Object value, @Nullable KeyHash valueHash, long since) {
        index(key);
        boolean current = key.hash() != null && !recent.isChanged(key, valueHash, since);
        if (!current) {
            store.evict(key.key(), value);
        }
        return current;
    }

    private void index(HashedKey key) {
        used = true;
        KeyHash hash = key.hash();
        if (hash != null) {
            known.add(hash, key.key());
        }
    }

    /** Sets a value that may have changed. If another change overlaps it, their order is unknown and no value stays. */
    Change put(Put put) {
        return change(put, () -> writeStore().put(put.key(), put.value()));
    }

    /** As {@link #put}, for a value that the store has already. */
    void inserted(Put put) {
        change(put, () -> {});
    }

    private Change change(Put put, Runnable write) {
        HashedKey key = hash(put.key());
        KeyHash value = hashValue(key, put);
        boolean blind = put.kind() == Put.Kind.BLIND;
        long lastPut = blind ? puts.timeOf(key, put.value()) : RecentPuts.UNKNOWN;
        boolean followsOwnChange = puts.recordChange();
        Change change = recent.addLocal(key, value, followsOwnChange ? put.since() : Math.min(put.since(), lastPut));
        writes.onChange();
        if (change.conflict()) {
            puts.recordDropped(key, put.value());
            evictLocally(put.key());
            publish(key, null);
            return change;
        }
        Write writing = writes.begin(put.key(), () -> recent.isChanged(key, value, change.time()));
        try {
            if (recent.isChanged(key, value, change.time())) {
                evictLocally(put.key());
            } else {
                write.run();
            }
            publish(key, value);
            // After publishing: a conditional eviction supersedes an earlier one of this node, which may be of a later
            // change.
            if (!confirm(key, put.value(), value, change.time()) && value != null) {
                publish(key, null);
            }
        } finally {
            writes.end(writing);
        }
        long oldest = Math.max(CacheClock.unknownStart(), lastPut == RecentPuts.UNKNOWN ? Long.MIN_VALUE : lastPut);
        if (blind && recent.isChangedRemotely(key, value, oldest)) {
            provisional.add(put.key());
        } else {
            puts.add(key, put.value(), change.time());
        }
        return change;
    }

    private @Nullable KeyHash hashValue(HashedKey key, Put put) {
        if (put.kind() == Put.Kind.CHANGE || !key.exact()) {
            return null;
        }
        Object value = put.value();
        KeyHash hash = ValueHashes.of(put.key(), value);
        if (hash == null && value != null && put.kind() == Put.Kind.AFTER_MISS) {
            warnings.valueIsIncomparable(name, value.getClass());
        }
        return hash;
    }

    /** Removes a key from this node, without a record of a change. */
    void evictLocally(Object key) {
        store.cache().evictIfPresent(key);
    }

    /**
     * An eviction on this node.
     *
     * @param present whether the key had a value
     */
    record Removal(Change change, boolean present) {}

    /** Removes a key from this node, and from the others if it is to be published. */
    Removal evict(Object key, boolean publish) {
        HashedKey hashed = hash(key);
        puts.recordChange();
        Change change = recent.addLocal(hashed, null, Long.MAX_VALUE);
        writes.onChange();
        KeyHash hash = hashed.hash();
        if (hash != null && hashed.exact()) {
            known.remove(hash).stream().filter(other -> !other.equals(key)).forEach(this::evictLocally);
        }
        boolean present = store.cache().evictIfPresent(key);
        if (publish) {
            publish(hashed, null);
        }
        return new Removal(change, present);
    }

    /** Removes the keys with that text from all nodes, without passing the text to the store. */
    void evictByText(String text) {
        onEviction(KeyHash.of(text), null);
        publisher.accept(List.of(new Eviction(name, KeyHash.of(text))));
    }

    /** As {@link #evict}, for all keys. */
    Change clear(boolean publish) {
        puts.recordChange();
        Change change = recent.addAllLocal();
        clearLocally();
        if (publish) {
            publisher.accept(List.of(Eviction.ofAll(name)));
        }
        return change;
    }

    private void clearLocally() {
        writes.onChange();
        known.clear();
        store.cache().invalidate();
    }

    private void publish(HashedKey key, @Nullable KeyHash unless) {
        Class<?> omitted = key.omitted();
        if (omitted != null) {
            warnings.keyIsInexact(name, omitted);
        }
        List<Eviction> evictions = new ArrayList<>();
        evictions.add(new Eviction(name, key.hash(), unless));
        key.schemas().forEach(schema -> evictions.add(new Eviction(name, schema.type(), schema.version())));
        publisher.accept(evictions);
    }

    /**
     * Applies an eviction of another node. One call runs at a time, because a key is not known while it is compared.
     *
     * @param hash null for all keys
     */
    synchronized void onEviction(@Nullable KeyHash hash, @Nullable KeyHash unless) {
        recent.addRemote(hash, unless);
        if (hash == null) {
            clearLocally();
            return;
        }
        Schema schema = schemas.get(hash);
        if (schema != null && !schema.version().equals(unless)) {
            warnings.schemaDiffers(name, schema.name());
            clearLocally();
        } else if (schema == null && Schema.isType(hash)) {
            // The type may be one of this node's key types, renamed and changed by another release. No warning: the
            // type may just be unused here.
            recent.addRemote(Schema.UNKNOWN, hash);
            if (!schemas.isEmpty()) {
                clearLocally();
            }
        }
        writes.onChange();
        for (Object key : known.remove(hash)) {
            ValueWrapper held = unless == null ? null : store.peek(key);
            if (held != null && Objects.equals(unless, ValueHashes.of(key, held.get()))) {
                known.add(hash, key);
            } else {
                evictLocally(key);
            }
        }
    }
}
