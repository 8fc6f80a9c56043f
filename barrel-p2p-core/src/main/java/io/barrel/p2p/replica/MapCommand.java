package io.barrel.p2p.replica;

import io.barrel.p2p.shaded.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Changes a key of a replicated map.
 *
 * @param map the name of the map
 * @param key the key
 * @param value the value; null to remove the key
 */
public record MapCommand(
        String map, ByteString key, @Nullable ByteString value) implements Command {

    @Override
    public String part() {
        return MapPart.PREFIX + map;
    }

    @Override
    public int size() {
        return key.size() + (value == null ? 0 : value.size());
    }
}
