package io.barrel.p2p.internal.protocol.replica;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;

/**
 * The hashes that two replicas compare: XXH3, 64 bits, seed 0. Fast and evenly distributed, not cryptographic: a peer
 * that could forge collisions is authenticated, and could write any entry anyway. Stateless; any thread.
 */
final class EntryHashes {

    private static final Hasher64 XXH3 = Hashing.xxh3_64();

    private EntryHashes() {}

    /** The place of a key in the digest tree. */
    static long ofKey(ByteString key) {
        return XXH3.hashBytesToLong(key.toByteArray());
    }

    /** The hash of a range of bytes: of a key, or of an entry as {@link ReplicaEntry} encodes it. */
    static long of(byte[] bytes, int from, int length) {
        return XXH3.hashBytesToLong(bytes, from, length);
    }
}
