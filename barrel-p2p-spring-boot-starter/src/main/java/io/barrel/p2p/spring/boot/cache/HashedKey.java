package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.cache.KeyHash;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A key of a cache, and how other nodes recognize it.
 *
 * @param hash the same for equal keys; null if the key could not be hashed
 * @param omitted the class of a part that the hash leaves out; null if there is none
 * @param schemas of the types in the key that another release of the application may hash differently
 */
record HashedKey(
        Object key, @Nullable KeyHash hash, @Nullable Class<?> omitted, Set<Schema> schemas) {

    /**
     * How this node hashes the keys of a type.
     *
     * @param name of the type, for the log
     * @param type the same on all nodes on which the type has that name
     * @param version differs between nodes that hash such keys differently
     */
    record Schema(String name, KeyHash type, KeyHash version) {

        /** Stands for the types that a cache has not seen. Every {@link #type} has the same first half. */
        static final KeyHash UNKNOWN = new KeyHash(-2, 0);

        static Schema of(String name, String version) {
            return new Schema(name, new KeyHash(UNKNOWN.high(), KeyHash.of(name).low()), KeyHash.of(version));
        }

        /** Whether a hash names a type, and not a key. */
        static boolean isType(KeyHash hash) {
            return hash.high() == UNKNOWN.high();
        }
    }

    /** Whether the hash covers all parts of the key. If not, many different keys have it. */
    boolean exact() {
        return hash != null && omitted == null;
    }

    /** What distinguishes it from other keys on this node. */
    Object localId() {
        return hash != null && omitted == null ? hash : key;
    }
}
