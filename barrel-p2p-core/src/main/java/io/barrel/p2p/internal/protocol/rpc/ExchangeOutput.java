package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;

/** An action that an {@link Exchange} asks for. */
public sealed interface ExchangeOutput {

    /** Link to a node; answered by {@code Linked} or {@code ConnectFailed}. */
    record LinkNeeded(NodeId peer) implements ExchangeOutput {}

    /** Deliver a message; answered by {@code Taken}, and by {@code Replied} or {@code Failed} for a request. */
    record Deliver(Delivery delivery) implements ExchangeOutput {}

    /** No handler gets a one-way message, or a batch of them. Its sender may have an acknowledgement already. */
    record Dropped(Delivery delivery, MessagingFailure failure) implements ExchangeOutput {}

    /**
     * Have a message handled at once and out of order, while the handlers of earlier ones wait. It has begun; answered
     * as {@link Deliver}.
     *
     * @param first whether it was not passed on before
     */
    record DeliverOutOfOrder(Delivery delivery, boolean first) implements ExchangeOutput {}

    /**
     * As {@link DeliverOutOfOrder}, for a rejected message. Answer: {@code Failed} with the reasons, and {@code Taken}.
     */
    record Refuse(Delivery delivery, MessagingFailure failure, String detail, String error, boolean first)
            implements ExchangeOutput {}

    /** A message has arrived, or its reply has. For a message without a reply the payload is empty. */
    record Completed(OutboundCall call, ByteBuffer reply) implements ExchangeOutput {}

    /**
     * A message or request has failed.
     *
     * @param detail the reason, as human-readable text; without the name of the node and the address
     * @param error what the handler there failed with; empty if it did not fail, or if the node does not say
     * @param payload further details from the handler
     */
    record CallFailed(OutboundCall call, MessagingFailure failure, String detail, String error, ByteBuffer payload)
            implements ExchangeOutput {

        /** For a failure that is not one of the handler. */
        public CallFailed(OutboundCall call, MessagingFailure failure, String detail) {
            this(call, failure, detail, "", MessageFrame.NO_PAYLOAD);
        }
    }

    /** The messages of a {@link Batch} must be submitted one by one: it cannot be sent whole. Its call has ended. */
    record SplitBatch(OutboundCall batch, ByteBuffer payload) implements ExchangeOutput {}

    /** A node violates the protocol: its link must not be used any more. */
    record Violated(NodeId peer, String detail) implements ExchangeOutput {}
}
