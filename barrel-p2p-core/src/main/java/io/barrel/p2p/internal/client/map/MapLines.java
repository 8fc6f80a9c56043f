package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.internal.base.text.JsonLine;
import io.barrel.p2p.internal.protocol.replica.EntryFormat;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.VersionText;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.map.MapEntryCodec;
import io.barrel.p2p.internal.state.map.MapKey;
import io.barrel.p2p.internal.state.map.MapRules;
import io.barrel.p2p.internal.state.map.MapValue;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.map.ReplicatedMaps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The export and import format of map entries (docs/how-to/backup.md). Values of {@code putEphemeral} are not
 * exported: they end with their writer. One object serves one export, which must pass it the removal of a whole map
 * before the keys of that map.
 */
public final class MapLines implements EntryFormat {

    private static final String MAP = "map";
    private static final String KEY = "key";
    private static final String VALUE = "value";
    private static final String EXPIRES_AT = "expiresAt";

    private static final List<String> OF_A_VALUE =
            List.of(MAP, KEY, "keyBase64", VALUE, "valueBase64", EXPIRES_AT, REMOVED, VERSION);

    private final Map<String, ByteString> cleared = new HashMap<>();
    private final MapsClient maps;

    /** Creates the format for one export or import. */
    public MapLines(MapsClient maps) {
        this.maps = maps;
    }

    @Override
    public String stateName() {
        return MapsReplica.NAME;
    }

    @Override
    public String field() {
        return MAP;
    }

    @Override
    public @Nullable JsonLine write(ReplicaEntry entry, long now) {
        MapKey key = MapEntryCodec.key(entry.key());
        JsonLine line = new JsonLine().put(MAP, key.map());
        if (key.isAll()) {
            cleared.put(key.map(), entry.version());
            return VersionText.PLAIN.write(entry.version(), line.putTrue(CLEARED));
        }
        line.putBytes(KEY, key.key().asReadOnlyByteBuffer());
        ByteString bytes = entry.value();
        MapValue value = bytes == null ? null : MapEntryCodec.value(bytes).orElse(null);
        if (bytes != null && (value == null || value.incarnation() != 0)) {
            return null;
        }
        if (value == null
                || hasExpired(value.expiresAt(), now)
                || MapRules.isOlder(entry.version(), cleared.getOrDefault(key.map(), ByteString.EMPTY))) {
            line.putTrue(REMOVED);
        } else {
            line.putBytes(VALUE, value.bytes().asReadOnlyByteBuffer()).putTime(EXPIRES_AT, value.expiresAt());
        }
        return VersionText.PLAIN.write(entry.version(), line);
    }

    @Override
    public int maxEntries(ReplicaEntry entry) {
        return entry.version().isEmpty() && entry.value() != null
                ? maps.knownOptions().maxEntries(MapEntryCodec.key(entry.key()).map())
                : Integer.MAX_VALUE;
    }

    private static boolean hasExpired(long expiresAt, long now) {
        return expiresAt != 0 && expiresAt <= now;
    }

    @Override
    public @Nullable ReplicaEntry read(JsonLine line, long now) {
        String map = MapsClient.NAMES.group(line.text(MAP));
        ByteString version = VersionText.PLAIN.read(line);
        if (line.isTrue(CLEARED)) {
            line.requireOnly("The removal of a whole map", List.of(MAP, CLEARED, VERSION));
            return new ReplicaEntry(MapEntryCodec.encode(new MapKey(map, ByteString.EMPTY)), version, null);
        }
        line.requireOnly("An entry of a map", OF_A_VALUE);
        ByteString key =
                MapEntryCodec.encode(new MapKey(map, ByteString.copyFrom(line.bytes(KEY, 1, ReplicatedMaps.MAX_KEY))));
        if (line.isTrue(REMOVED)) {
            line.requireOnly("A removal", List.of(MAP, KEY, "keyBase64", REMOVED, VERSION));
            return new ReplicaEntry(key, version, null);
        }
        ByteString value = ByteString.copyFrom(line.bytes(VALUE, 0, ReplicatedMaps.MAX_VALUE));
        // A line with a version restores a write, whose expiry was decided then.
        long expiresAt = line.has(EXPIRES_AT) || line.has(VERSION)
                ? line.time(EXPIRES_AT)
                : maps.knownOptions().expiresAt(map, now);
        return hasExpired(expiresAt, now)
                ? null
                : new ReplicaEntry(key, version, MapEntryCodec.encode(new MapValue(value, expiresAt, expiresAt, 0)));
    }
}
