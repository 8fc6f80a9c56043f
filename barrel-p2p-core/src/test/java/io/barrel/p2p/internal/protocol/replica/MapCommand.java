package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Changes a key of a replicated map.
 *
 * @param map the name of the map
 * @param key the key
 * @param value the value; null to remove the key
 */
public record MapCommand(
        String map, ByteString key, @Nullable ByteString value) implements StateCommand {

    @Override
    public String stateName() {
        return LwwMapState.PREFIX + map;
    }

    @Override
    public int size() {
        return key.size() + (value == null ? 0 : value.size());
    }
}
