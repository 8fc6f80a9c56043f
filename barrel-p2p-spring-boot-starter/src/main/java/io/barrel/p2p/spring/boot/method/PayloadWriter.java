package io.barrel.p2p.spring.boot.method;

import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Serializes the return values of message handlers as payloads. Called by many threads at the same time. */
@FunctionalInterface
public interface PayloadWriter {

    /**
     * Writes an object as a payload.
     *
     * @param type the declared return type of the handler
     * @return the payload, from position to limit; it must not be changed afterwards
     * @throws IOException if the object cannot be written; a {@link RuntimeException} means the same
     */
    ByteBuffer write(@Nullable Object value, Type type) throws IOException;
}
