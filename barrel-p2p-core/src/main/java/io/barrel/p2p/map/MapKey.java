package io.barrel.p2p.map;

import io.barrel.p2p.shaded.protobuf.ByteString;

/**
 * A key of a map. The empty key stands for all of them: its removal removes what is older.
 *
 * @param map the name of the map
 */
record MapKey(String map, ByteString key) {

    boolean isAll() {
        return key.isEmpty();
    }
}
