package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.map.MapFormat;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A format that can say why it would not read back what it has written. Any other format is verified by reading. */
public interface VerifyingFormat<T> extends MapFormat<T> {

    /**
     * Checks an object before it is put.
     *
     * @param bytes what {@link #write} returned for it; read-only
     * @return the cause and the fix, without any content of the object; empty if it can be read back
     * @throws Exception if it cannot be read back, for a reason that the format cannot explain
     */
    Optional<String> verify(T object, ByteBuffer bytes) throws Exception;
}
