package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.map.MapFormat;
import java.nio.ByteBuffer;

/** A format that can recognize the forms of a key without {@code equals} whose sets differ in their order. */
public interface CanonicalFormat<T> extends MapFormat<T> {

    /**
     * Reads a key and writes it again, with each set in an order that depends only on its elements. The result is
     * compared on this node, and never stored.
     *
     * @param bytes read-only
     * @throws Exception if the key cannot be read or written
     */
    ByteBuffer canonical(ByteBuffer bytes) throws Exception;

    /** Whether two forms have the same content, in any order. Both are read-only. */
    boolean differOnlyInOrder(ByteBuffer one, ByteBuffer other);
}
