package io.barrel.p2p.internal.state.map;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;

/**
 * A key of a map. The empty key stands for all of them: its removal removes what is older.
 *
 * @param map the name of the map
 */
public record MapKey(String map, ByteString key) {

    public boolean isAll() {
        return key.isEmpty();
    }
}
