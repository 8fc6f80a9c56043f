package io.barrel.p2p.stream;

import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;

/** A stream could not be opened, or ended early. The text names node and tag, on one line. */
public class StreamException extends IOException {

    private static final long serialVersionUID = 1L;

    private static final int MAX_MESSAGE_LENGTH = 2_000;

    private final StreamFailure failure;
    private final transient NodeId node;
    private final String tag;
    private final int code;
    private final long confirmedBytes;

    /** The failure of a stream to that node. */
    public StreamException(StreamFailure failure, NodeId node, String tag, int code, long confirmedBytes, String text) {
        super(LogSafeText.of(text, MAX_MESSAGE_LENGTH));
        this.failure = failure;
        this.node = node;
        this.tag = tag;
        this.code = code;
        this.confirmedBytes = confirmedBytes;
    }

    /** The kind of failure. */
    public StreamFailure failure() {
        return failure;
    }

    /** The node at the other end. */
    public NodeId node() {
        return node;
    }

    /** The tag of the stream. */
    public String tag() {
        return tag;
    }

    /** What the application that reset the stream passed to {@link PeerStream#reset}; 0 for other failures. */
    public int code() {
        return code;
    }

    /** How many bytes the other application is known to have read. It may have read more. */
    public long confirmedBytes() {
        return confirmedBytes;
    }
}
