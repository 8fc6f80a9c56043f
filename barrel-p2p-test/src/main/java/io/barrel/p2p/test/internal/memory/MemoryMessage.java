package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.internal.io.link.CloseReason;
import java.nio.ByteBuffer;

/** The messages of the two ends of a connection, in order and without loss. */
sealed interface MemoryMessage {

    /** Bytes of the authentication; the buffer belongs to the receiver. */
    record Authentication(ByteBuffer bytes) implements MemoryMessage {}

    /** The client has finished the authentication: frames may follow. */
    record ControlStream() implements MemoryMessage {}

    /** A frame of a data lane or of the control stream; the buffer belongs to the receiver. */
    record Payload(int protocol, ByteBuffer bytes, boolean isOnLane) implements MemoryMessage {}

    /** The sender sends no more frames; answered by {@link GoodbyeAck}. */
    record Goodbye(CloseReason reason) implements MemoryMessage {}

    /** The other side has received all frames, and sends no more either. */
    record GoodbyeAck() implements MemoryMessage {}

    /** Whether a real link would send it on a data lane. */
    default boolean isOnLane() {
        return false;
    }

    /** An estimate of its size in bytes: the payload and its headers. */
    default int size() {
        int overhead = 32;
        if (this instanceof Authentication authentication) {
            return overhead + authentication.bytes().remaining();
        }
        return this instanceof Payload payload ? overhead + payload.bytes().remaining() : overhead;
    }
}
