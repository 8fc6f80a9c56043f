package io.barrel.p2p.internal.protocol.stream;

import io.barrel.p2p.stream.StreamFailure;
import java.nio.ByteBuffer;

/** The frames of the stream protocol (docs/contributing/protocol.md, Streams). */
public sealed interface StreamFrame {

    /** The stream, as the node that opened it numbered it. */
    long id();

    /** Whether the sender of this frame opened the stream. */
    boolean opener();

    /**
     * Bytes of the stream.
     *
     * @param offset how many bytes of the sender come before these
     * @param content valid as long as the frame is
     * @param last whether the stream ends after them
     * @param more whether the sender has more, but may not send it yet
     */
    record Data(long id, boolean opener, long offset, ByteBuffer content, boolean last, boolean more)
            implements StreamFrame {}

    /**
     * A window update and acknowledgement. The end of the stream counts as one byte.
     *
     * @param arrived how many bytes have arrived
     * @param read how many of them the application has taken
     * @param limit how many bytes may be sent in all
     */
    record Window(long id, boolean opener, long arrived, long read, long limit) implements StreamFrame {}

    /** The stream has ended early. */
    record Reset(long id, boolean opener, StreamFailure reason, int code) implements StreamFrame {}
}
