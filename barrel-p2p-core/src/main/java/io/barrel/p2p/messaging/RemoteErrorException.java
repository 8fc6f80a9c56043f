package io.barrel.p2p.messaging;

import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.protocol.rpc.MessageCodec;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;

/** The message arrived, and its handler failed or its payload was refused: a {@link MessagingFailure#REMOTE_ERROR}. */
public final class RemoteErrorException extends MessagingException {

    private static final long serialVersionUID = 1L;

    /** The {@link #error} of a handler that cannot read the payload. */
    public static final String PAYLOAD_REFUSED = "payload_refused";

    /** The {@link #error} of handlers whose requests to each other form an endless cycle. */
    public static final String ENDLESS = "endless";

    private final String error;
    private final transient ByteBuffer payload;

    /** A failure of the handler of that address. */
    public RemoteErrorException(NodeId node, String address, String text, String error) {
        this(node, address, text, error, MessageFrame.NO_PAYLOAD);
    }

    /** A failure with further details from the handler. */
    public RemoteErrorException(NodeId node, String address, String text, String error, ByteBuffer payload) {
        super(MessagingFailure.REMOTE_ERROR, node, address, text);
        this.error = LogSafeText.of(error, MessageCodec.MAX_ERROR);
        this.payload = payload;
    }

    /**
     * Further details from the handler, read-only; empty if there are none. Clients of services read the exceptions
     * that a service declares from it.
     */
    public ByteBuffer payload() {
        return payload == null ? MessageFrame.NO_PAYLOAD : payload.asReadOnlyBuffer();
    }

    /**
     * What the handler failed with: the code of a {@link CodedException}, or else the name of the exception's class.
     * Empty if the other node does not say.
     */
    public String error() {
        return error;
    }

    /** Whether the handler could not read the payload, and so did nothing. */
    public boolean isPayloadRefused() {
        return error.equals(PAYLOAD_REFUSED);
    }
}
