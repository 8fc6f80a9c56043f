package io.barrel.p2p.internal.base.framing;

import io.barrel.p2p.wire.MalformedInputException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One message on a link's control stream. On the wire: {@code length:4} (of what follows), {@code protocol:1}, payload.
 *
 * @param protocol the protocol of the payload, 0 to 255; one of {@link Protocols}, others are ignored and counted
 * @param payload the encoded message; position to limit, at most {@link Limits#MAX_FRAME_PAYLOAD} bytes; not modified
 *     and not kept by the receiver after the call that delivers it
 * @param rest what follows the payload, and belongs to it for the receiver: content that need not be copied behind a
 *     header; empty in a frame that came
 * @param pooled the buffer whose content is the rest; null if that is on the heap. To keep the frame, retain the buffer
 */
public record Frame(
        int protocol,
        ByteBuffer payload,
        ByteBuffer rest,
        @Nullable PooledBuffer pooled) {

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0).asReadOnlyBuffer();

    /**
     * Checks the bounds.
     *
     * @throws MalformedInputException if the protocol or the payload's length is out of range
     */
    public Frame {
        if (protocol < 0 || protocol > 255) {
            throw new MalformedInputException("not a protocol number: " + protocol);
        }
        int size = payload.remaining() + rest.remaining();
        if (size > Limits.MAX_FRAME_PAYLOAD) {
            throw new MalformedInputException(
                    "a frame's payload is at most " + Limits.MAX_FRAME_PAYLOAD + " bytes, this one has " + size);
        }
    }

    /** A frame whose payload is in one piece. */
    public Frame(int protocol, ByteBuffer payload) {
        this(protocol, payload, NOTHING, null);
    }

    /** How long the payload is with the rest, in bytes. */
    public int size() {
        return payload.remaining() + rest.remaining();
    }

    /** A copy of the payload with the rest. */
    public ByteBuffer assemble() {
        return ByteBuffer.allocate(size())
                .put(payload.duplicate())
                .put(rest.duplicate())
                .flip();
    }
}
