package io.barrel.p2p.messaging;

import io.barrel.p2p.memory.Memory;
import io.barrel.p2p.messaging.MessageFrame.Kind;
import io.barrel.p2p.wire.PooledBuffer;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A message or reply in an {@link Outgoing}, from when it is queued until the peer has consumed it. */
final class Item {
    final Kind kind;
    final long request;
    final @Nullable Call call;
    final @Nullable MessagingFailure failure;
    final String detail;
    final String error;
    final int messages;
    private ByteBuffer payload;

    /** In place of the payload, if that is large and was not sent. */
    private @Nullable Pieces pieces;

    /** The buffer whose content is the payload, which is held until that is dropped; null if it is on the heap. */
    private @Nullable PooledBuffer pooled;

    private int bytes;
    long number;
    long behind;
    boolean answered;

    Item(
            Kind kind,
            long request,
            @Nullable Call call,
            ByteBuffer payload,
            @Nullable MessagingFailure failure,
            String detail,
            String error) {
        this.kind = kind;
        this.request = request;
        this.call = call;
        this.payload = payload;
        this.failure = failure;
        this.detail = detail;
        this.error = error;
        this.messages = call == null ? 1 : call.messages();
        this.pieces = call == null ? null : call.takePieces();
        this.pooled = call == null ? null : call.takePooled();
        this.bytes = pieces == null ? Run.counted(messages, payload) : Outgoing.OVERHEAD + pieces.size();
    }

    /** What it takes of the memory, whether or not the peer has it by now. */
    long memory() {
        return Memory.size(bytes - Outgoing.OVERHEAD) + Memory.OBJECTS;
    }

    /** What it counts for the window and for the queue. */
    int bytes() {
        return bytes;
    }

    /** Empty as soon as the peer has acknowledged it. */
    ByteBuffer payload() {
        return payload;
    }

    @Nullable
    PooledBuffer pooled() {
        return pooled;
    }

    /** Drops the payload, and returns one that may be kept. */
    ByteBuffer takePayload() {
        ByteBuffer kept = pooled == null ? payload : MessageCodec.copy(payload);
        drop();
        return kept;
    }

    Map<String, String> context() {
        return call == null ? Map.of() : call.context();
    }

    int timeout() {
        return call == null || !call.wantsReply() ? 0 : (int) call.timeoutMillis();
    }

    int depth() {
        return call == null ? 0 : call.depth();
    }

    /** Assembles the chunks of a large payload. */
    void join() {
        if (pieces != null) {
            payload = pieces.whole();
            pieces = null;
        }
    }

    /** It was not sent and will not be: its content does not count any more. */
    void abandon() {
        bytes = Outgoing.OVERHEAD;
        drop();
    }

    /** The payload will not be sent any more. */
    void drop() {
        payload = MessageFrame.NO_PAYLOAD;
        pieces = null;
        if (pooled != null) {
            pooled.release();
            pooled = null;
        }
    }

    /** What is sent in place of a reply whose content is dropped. */
    Item withoutContent(String why) {
        if (!payload.hasRemaining()) {
            return this;
        }
        drop();
        Item failure =
                new Item(Kind.FAILURE, request, null, MessageFrame.NO_PAYLOAD, MessagingFailure.UNREACHABLE, why, "");
        failure.number = number;
        return failure;
    }

    /** Whether its call has ended. */
    boolean isPointless() {
        return call != null && call.isDone();
    }
}
