package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.base.framing.PooledBuffer;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame.Kind;
import io.barrel.p2p.messaging.MessagingFailure;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A message or reply in an {@link SendWindow}, from when it is queued until the peer has consumed it. */
final class OutboundMessage {
    final Kind kind;
    final long request;
    final @Nullable OutboundCall call;
    final @Nullable MessagingFailure failure;
    final String detail;
    final String error;
    final int messageCount;
    private ByteBuffer payload;

    /** In place of the payload, if that is large and was not sent. */
    private @Nullable ChunkedPayload chunks;

    /** The buffer whose content is the payload, which is held until that is dropped; null if it is on the heap. */
    private @Nullable PooledBuffer pooled;

    private int bytes;
    long number;
    long behind;
    boolean replied;

    OutboundMessage(
            Kind kind,
            long request,
            @Nullable OutboundCall call,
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
        this.messageCount = call == null ? 1 : call.messageCount();
        this.chunks = call == null ? null : call.takeChunks();
        this.pooled = call == null ? null : call.takePooled();
        this.bytes =
                chunks == null ? Batch.windowBytes(messageCount, payload) : SendWindow.OVERHEAD_BYTES + chunks.size();
    }

    /** What it takes of the memory, whether or not the peer has it by now. */
    long memory() {
        return NodeMemory.heapSize(bytes - SendWindow.OVERHEAD_BYTES) + NodeMemory.MESSAGE_OVERHEAD_BYTES;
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
        releasePayload();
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
    void assemble() {
        if (chunks != null) {
            payload = chunks.assemble();
            chunks = null;
        }
    }

    /** It was not sent and will not be: its content does not count any more. */
    void abandon() {
        bytes = SendWindow.OVERHEAD_BYTES;
        releasePayload();
    }

    /** The payload will not be sent any more. */
    void releasePayload() {
        payload = MessageFrame.NO_PAYLOAD;
        chunks = null;
        if (pooled != null) {
            pooled.release();
            pooled = null;
        }
    }

    /** What is sent in place of a reply whose content is dropped. */
    OutboundMessage asFailure(String reason) {
        if (!payload.hasRemaining()) {
            return this;
        }
        releasePayload();
        OutboundMessage failure = new OutboundMessage(
                Kind.FAILURE, request, null, MessageFrame.NO_PAYLOAD, MessagingFailure.UNREACHABLE, reason, "");
        failure.number = number;
        return failure;
    }

    /** Whether its call has ended. */
    boolean isAbandoned() {
        return call != null && call.isDone();
    }
}
