package io.barrel.p2p.internal.base.framing;

import io.barrel.p2p.wire.MalformedInputException;
import java.io.IOException;

/** Parses Protocol Buffers that may be malformed. Stateless; any thread. */
public final class Protobufs {

    /** A call of a generated {@code parseFrom}. */
    @FunctionalInterface
    public interface ParseCall<T> {
        T call() throws IOException;
    }

    private Protobufs() {}

    /**
     * Parses a message.
     *
     * @param what the expected message, such as "a claim"
     * @throws MalformedInputException if the bytes are something else
     */
    public static <T> T parse(String what, ParseCall<T> parser) {
        try {
            return parser.call();
        } catch (IOException e) {
            throw new MalformedInputException("not " + what + ": " + e.getMessage(), e);
        }
    }
}
