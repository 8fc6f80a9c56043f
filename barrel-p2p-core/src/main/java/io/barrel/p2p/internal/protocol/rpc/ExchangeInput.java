package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.protocol.ProtocolInput;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** An event that an {@link Exchange} handles. */
public sealed interface ExchangeInput extends ProtocolInput {

    /** The application sends a message. */
    record Submit(OutboundCall call) implements ExchangeInput {}

    /** The application does not wait for a reply any more. */
    record Cancel(OutboundCall call) implements ExchangeInput {}

    /** A node is linked, with this incarnation. */
    record Linked(NodeId peer, long incarnation) implements ExchangeInput {}

    /**
     * The link to a node was replaced by another to the same process: frames in flight may be lost.
     *
     * @param incarnation of the node, which may have a new one by now
     */
    record LinkReplaced(NodeId peer, long incarnation) implements ExchangeInput {}

    /** A node is not linked any more. */
    record Unlinked(NodeId peer) implements ExchangeInput {}

    /**
     * A node cannot be linked.
     *
     * @param failure the failure that callers get
     * @param detail the reason, as human-readable text
     */
    record ConnectFailed(NodeId peer, MessagingFailure failure, String detail) implements ExchangeInput {}

    /** A frame was received. */
    record Received(NodeId from, MessageFrame frame) implements ExchangeInput {}

    /** A lane to a node is writable again. */
    record Drained(NodeId peer, int lane) implements ExchangeInput {}

    /**
     * The handler of a message has returned.
     *
     * @param response its reply or failure, if known: what is sent then also says that the message is finished
     */
    record HandlerReturned(Delivery delivery, @Nullable ExchangeInput response) implements ExchangeInput {}

    /** The handler of a request replied. The payload is not changed any more. */
    record Replied(Delivery delivery, ByteBuffer payload) implements ExchangeInput {}

    /**
     * A request has no reply, or a message no handler.
     *
     * @param error what the handler failed with; empty if it did not fail
     * @param payload further details for the caller; must not be changed any more
     */
    record Failed(Delivery delivery, MessagingFailure failure, String detail, String error, ByteBuffer payload)
            implements ExchangeInput {

        /** Without further details. */
        public Failed(Delivery delivery, MessagingFailure failure, String detail, String error) {
            this(delivery, failure, detail, error, MessageFrame.NO_PAYLOAD);
        }

        /** For a failure that is not one of the handler. */
        public Failed(Delivery delivery, MessagingFailure failure, String detail) {
            this(delivery, failure, detail, "");
        }
    }

    /** A timer fired. */
    record TimerFired(ExchangeTimer timer) implements ExchangeInput {}

    /** The node stops: fails all pending calls. */
    record Stop() implements ExchangeInput {}
}
