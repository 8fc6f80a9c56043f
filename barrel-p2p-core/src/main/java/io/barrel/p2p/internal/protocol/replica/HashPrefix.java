package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.wire.MalformedInputException;

/**
 * All keys whose hashes begin with the same bits: a node of the digest tree, whether or not it exists in a replica.
 * Immutable.
 *
 * @param bits the common bits, in the most significant places; the others are 0
 * @param depth how many groups of 4 bits are common, from 0 (all keys) to {@link #MAX_DEPTH} (keys with the same hash)
 */
public record HashPrefix(long bits, int depth) {

    /** Groups of 4 bits in a hash. */
    public static final int MAX_DEPTH = 16;

    /** Children of a node. */
    static final int FANOUT = 16;

    /** All keys. */
    public static final HashPrefix ROOT = new HashPrefix(0, 0);

    /**
     * Checks the form.
     *
     * @throws MalformedInputException if the depth is out of bounds or a bit beyond it is set
     */
    public HashPrefix {
        if (depth < 0 || depth > MAX_DEPTH) {
            throw new MalformedInputException("a prefix is 0 to " + MAX_DEPTH + " deep, this one is " + depth);
        }
        if ((bits & ~mask(depth)) != 0) {
            throw new MalformedInputException("a prefix of depth " + depth + " has bits beyond its depth: " + bits);
        }
    }

    /** The keys with one hash. */
    static HashPrefix ofHash(long keyHash) {
        return new HashPrefix(keyHash, MAX_DEPTH);
    }

    /** The child with that number, 0 to 15; there is none at the greatest depth. */
    HashPrefix child(int number) {
        return new HashPrefix(bits | (long) number << (60 - 4 * depth), depth + 1);
    }

    /** Whether a key with this hash is below. */
    boolean contains(long keyHash) {
        return (keyHash & mask(depth)) == bits;
    }

    /** The number of the child that contains a hash, for a node of this depth. */
    static int childOf(int depth, long keyHash) {
        return (int) (keyHash >>> (60 - 4 * depth)) & 15;
    }

    private static long mask(int depth) {
        return depth == 0 ? 0 : -1L << (64 - 4 * depth);
    }
}
