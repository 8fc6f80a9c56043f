package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.base.framing.PooledBuffer;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.messaging.MessagingFailure;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One frame of a conversation (docs/contributing/protocol.md, Messages).
 *
 * @param kind its kind
 * @param caller whether the sender is the client side; otherwise it is the server side
 * @param address the address that the caller sends messages to
 * @param epoch increased by the caller when it starts the conversation again
 * @param number position among the numbered messages of its sender, from 1; 0 if it has none
 * @param request number of the request that is answered or cancelled
 * @param received all messages of the peer up to this number have arrived
 * @param consumed all of them up to this number are finished
 * @param timeout how long the caller waits for a reply, in milliseconds
 * @param failure why there is no reply
 * @param detail the reason, as human-readable text
 * @param context what the handler gets in addition to the payload, such as the trace
 * @param payload of a message, a request or a reply; a {@link Batch} in {@code CASTS}
 * @param error what a handler failed with; empty if none failed, or if it is not known
 * @param depth how many handlers wait for it, in a chain of requests; 0 if no handler sent it
 * @param behind number of the message that must be finished before this one is handled out of order; 0 if there is none
 * @param messages how many it has: more than 1 in {@code CASTS} only
 * @param pooled the buffer whose content is the payload; null if that is on the heap. To keep the frame, retain the
 *     buffer or use {@link #onHeap}
 */
public record MessageFrame(
        Kind kind,
        boolean caller,
        String address,
        int epoch,
        long number,
        long request,
        long received,
        long consumed,
        int timeout,
        @Nullable MessagingFailure failure,
        String detail,
        Map<String, String> context,
        ByteBuffer payload,
        String error,
        int depth,
        long behind,
        int messages,
        @Nullable PooledBuffer pooled)
        implements ProtocolMessage {

    /** A single frame on the heap that is not nested in a handler, and has no handler's error. */
    public MessageFrame(
            Kind kind,
            boolean caller,
            String address,
            int epoch,
            long number,
            long request,
            long received,
            long consumed,
            int timeout,
            @Nullable MessagingFailure failure,
            String detail,
            Map<String, String> context,
            ByteBuffer payload) {
        this(
                kind, caller, address, epoch, number, request, received, consumed, timeout, failure, detail, context,
                payload, "", 0, 0, 1, null);
    }

    public static final ByteBuffer NO_PAYLOAD = ByteBuffer.allocate(0).asReadOnlyBuffer();

    /** The frame of a message or a reply, which also acknowledges what its conversation has received. */
    static MessageFrame of(Conversation conversation, OutboundMessage item) {
        return new MessageFrame(
                item.kind,
                conversation.clientSide,
                conversation.address,
                conversation.epoch,
                item.number,
                item.request,
                conversation.receiveWindow.received(),
                conversation.receiveWindow.consumed(),
                item.timeout(),
                item.failure,
                item.detail,
                item.context(),
                item.payload(),
                item.error,
                item.depth(),
                item.behind,
                item.messageCount,
                item.pooled());
    }

    /** A frame without a number and a payload, which also acknowledges what its conversation has received. */
    static MessageFrame control(Conversation conversation, Kind kind, long request) {
        return new MessageFrame(
                kind,
                conversation.clientSide,
                conversation.address,
                conversation.epoch,
                0,
                request,
                conversation.receiveWindow.received(),
                conversation.receiveWindow.consumed(),
                0,
                null,
                "",
                Map.of(),
                NO_PAYLOAD);
    }

    /** Acknowledges this reply, whose conversation does not exist any more. */
    MessageFrame acknowledgement() {
        return new MessageFrame(
                Kind.ACK, true, address, epoch, 0, 0, number, number, 0, null, "", Map.of(), NO_PAYLOAD);
    }

    /** Refuses the conversation of this frame. */
    MessageFrame refusal(MessagingFailure reason, String text) {
        return new MessageFrame(Kind.REFUSED, false, address, epoch, 0, 0, 0, 0, 0, reason, text, Map.of(), NO_PAYLOAD);
    }

    /** An equal frame that may be kept without holding a buffer. */
    public MessageFrame onHeap() {
        if (pooled == null) {
            return this;
        }
        return new MessageFrame(
                kind,
                caller,
                address,
                epoch,
                number,
                request,
                received,
                consumed,
                timeout,
                failure,
                detail,
                context,
                MessageCodec.copy(payload.duplicate()),
                error,
                depth,
                behind,
                messages,
                null);
    }

    /** Kinds of frames. */
    public enum Kind {
        /** Only acknowledges. */
        ACK,
        /** A message without a reply. */
        CAST,
        /** A message that is to be replied to. */
        REQUEST,
        /** The reply. */
        REPLY,
        /** There is no reply, for a reason. */
        FAILURE,
        /** The caller does not wait any more. */
        CANCEL,
        /** The server side does not know the conversation, or does not accept it. */
        REFUSED,
        /** A {@link Batch}. */
        CASTS,
        /** The server side had no memory for the messages after the last one received: retransmit them. */
        AGAIN;

        /** Whether frames of this kind have a number. */
        boolean isNumbered() {
            return this == CAST || this == CASTS || this == REQUEST || this == REPLY || this == FAILURE;
        }

        /** Whether it has messages without a reply. */
        boolean isCast() {
            return this == CAST || this == CASTS;
        }

        /** Whether the client side sends it, and not the server side. */
        boolean isSentByClient() {
            return this == CAST || this == CASTS || this == REQUEST || this == CANCEL;
        }
    }
}
