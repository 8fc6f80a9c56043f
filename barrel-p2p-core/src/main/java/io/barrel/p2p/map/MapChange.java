package io.barrel.p2p.map;

import com.google.protobuf.ByteString;
import io.barrel.p2p.replica.Command;
import org.jspecify.annotations.Nullable;

/** A write of this node to a map. */
sealed interface MapChange extends Command {

    /** The name of the map. */
    String map();

    /** The key; null for all keys. */
    default @Nullable ByteString key() {
        return null;
    }

    /** The value; null for a removal. */
    default @Nullable ByteString value() {
        return null;
    }

    /**
     * Sets the value of a key.
     *
     * @param liveMillis how long the value lasts; 0 if it does not expire
     * @param whileHere whether the value lasts only while this node runs
     * @param maxEntries if the map has this many keys, no new one is added
     */
    record Put(String map, ByteString key, ByteString value, long liveMillis, boolean whileHere, int maxEntries)
            implements MapChange {

        @Override
        public int size() {
            return key.size() + value.size();
        }
    }

    /** Removes a key. */
    record Remove(String map, ByteString key) implements MapChange {}

    /** Removes all keys. */
    record Clear(String map) implements MapChange {}

    @Override
    default String part() {
        return MapsReplica.NAME;
    }
}
