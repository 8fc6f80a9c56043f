package io.barrel.p2p.map;

import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.replica.Lives;
import io.barrel.p2p.replica.LwwMap;
import io.barrel.p2p.replica.LwwRules;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaPolicy;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.MalformedInputException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Decides which entries of maps are accepted, by their form only, and which have expired. */
final class MapRules implements LwwRules {

    private final Lives lives;
    private final LongSupplier wallMillis;
    private final MapsView view;
    private final long activeMillis;
    private final Map<String, ByteString> cleared = new HashMap<>();

    /**
     * Creates the rules for empty maps.
     *
     * @param activeMillis how long a value that has ended with its writer is kept before it is archived
     */
    MapRules(Lives lives, LongSupplier wallMillis, MapsView view, long activeMillis) {
        this.lives = lives;
        this.wallMillis = wallMillis;
        this.view = view;
        this.activeMillis = activeMillis;
    }

    /** Whether a version is before another. */
    static boolean isOlder(ByteString version, ByteString other) {
        return ByteString.unsignedLexicographicalComparator().compare(version, other) < 0;
    }

    /** From now on, entries of a map that are older than a version have expired; none if the version is null. */
    void clear(String map, @Nullable ByteString version) {
        if (version == null) {
            cleared.remove(map);
        } else {
            cleared.put(map, version);
        }
    }

    boolean isCleared(String map, ByteString version) {
        ByteString since = cleared.get(map);
        return since != null && isOlder(version, since);
    }

    @Override
    public void check(ReplicaEntry entry) {
        if (MapEntryCodec.key(entry.key()).isAll() && !entry.isTombstone()) {
            throw new MalformedInputException("the empty key of a map can only be removed");
        }
    }

    private boolean isLifeOver(MapValue value, ReplicaEntry entry) {
        return value.life() != 0 && lives.isOver(LwwMap.writer(entry), value.life());
    }

    /** True for all entries, because any map may be cleared. */
    @Override
    public boolean mayBeOver(ReplicaEntry entry) {
        return true;
    }

    @Override
    public boolean isOver(ReplicaEntry entry) {
        if (cleared.isEmpty()) {
            return false;
        }
        MapKey key = MapEntryCodec.key(entry.key());
        return !key.isAll() && isCleared(key.map(), entry.version());
    }

    @Override
    public boolean hasEnded(ReplicaEntry entry) {
        ByteString bytes = entry.value();
        return bytes != null
                && MapEntryCodec.value(bytes)
                        .filter(value -> hasEnded(value, entry))
                        .isPresent();
    }

    private boolean hasEnded(MapValue value, ReplicaEntry entry) {
        long now = wallMillis.getAsLong();
        if (value.forgottenFrom() != 0 && now > value.forgottenFrom()) {
            return true;
        }
        long writtenAt = HybridClock.millis(ReplicaPolicy.stamp(entry.version(), 0));
        return now - writtenAt > activeMillis && isLifeOver(value, entry);
    }

    @Override
    public @Nullable ByteString clearKey(ReplicaEntry entry) {
        int end = MapEntryCodec.endOfName(entry.key());
        return end + 1 < entry.key().size() ? entry.key().substring(0, end + 1) : null;
    }

    @Override
    public boolean isClear(ReplicaEntry tombstone) {
        ByteString key = tombstone.key();
        return MapEntryCodec.endOfName(key) == key.size() - 1;
    }

    @Override
    public boolean clearsAny(ReplicaEntry clear) {
        return view.hasOlder(MapEntryCodec.key(clear.key()).map(), clear.version());
    }
}
