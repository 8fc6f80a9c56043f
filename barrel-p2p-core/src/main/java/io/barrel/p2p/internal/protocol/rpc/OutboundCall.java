package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.base.framing.BufferPool;
import io.barrel.p2p.internal.base.framing.PooledBuffer;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An outbound message or request. Compared by identity; confined to the exchange it is submitted to.
 */
public class OutboundCall {

    private final NodeId to;
    private final String address;
    private @Nullable ByteBuffer payload;
    private @Nullable ChunkedPayload chunks;
    private @Nullable PooledBuffer pooled;
    private final Map<String, String> context;
    private final boolean wantsReply;
    private final int messageCount;
    private final long timeoutMillis;
    private @Nullable Delivery parent;
    private @Nullable Conversation origin;
    private int depth;
    private boolean done;

    /** Its conversation, once it is submitted; its number is 0 until it is sent. */
    @Nullable
    Conversation conversation;

    long number;

    /** Its entry in the send window, once it is submitted. */
    @Nullable
    OutboundMessage item;

    /** Its position in the {@link DeadlineWheel}. */
    long deadline;

    @Nullable
    OutboundCall previous;

    @Nullable
    OutboundCall next;

    /**
     * A message.
     *
     * @param payload must not be changed any more, or not before {@link #copyPayload}
     * @param timeoutMillis how long to wait for its arrival, or for its reply
     * @param parent the message that the handler handles; null if no handler sends this one
     */
    public OutboundCall(
            NodeId to,
            String address,
            ByteBuffer payload,
            Map<String, String> context,
            boolean wantsReply,
            long timeoutMillis,
            @Nullable Delivery parent) {
        this.to = to;
        this.address = address;
        this.payload = payload;
        this.context = context;
        this.wantsReply = wantsReply;
        this.messageCount = 1;
        this.timeoutMillis = timeoutMillis;
        this.parent = parent;
    }

    /**
     * Messages without a reply, which arrive or fail together.
     *
     * @param batch the encoded batch; must not be changed any more
     * @param pooled the buffer that holds the batch, which this call releases; null if it is on the heap
     * @param messageCount the number of messages; if it is 1, the batch is the payload itself
     * @param timeoutMillis how long to wait for their arrival
     */
    public OutboundCall(
            NodeId to,
            String address,
            ByteBuffer batch,
            @Nullable PooledBuffer pooled,
            int messageCount,
            long timeoutMillis) {
        this.to = to;
        this.address = address;
        this.payload = batch;
        this.pooled = pooled;
        this.context = Map.of();
        this.wantsReply = false;
        this.messageCount = messageCount;
        this.timeoutMillis = timeoutMillis;
    }

    /** How many messages it has: more than 1 for a {@link Batch}. */
    public int messageCount() {
        return messageCount;
    }

    /** The node it is sent to. */
    public NodeId to() {
        return to;
    }

    /** The address on that node. */
    public String address() {
        return address;
    }

    /** Replaces the payload by a copy, so that the caller may change its own. Before the call is submitted. */
    protected final void copyPayload(BufferPool pool) {
        ByteBuffer borrowed = takePayload();
        int length = borrowed.remaining();
        chunks = ChunkedPayload.of(borrowed);
        if (chunks == null) {
            pooled = length < BufferPool.MIN_POOLED_BYTES ? null : pool.acquire(length);
            ByteBuffer copy = pooled == null ? ByteBuffer.allocate(length) : pooled.content(0, length);
            payload = copy.put(0, borrowed, borrowed.position(), length);
        }
    }

    /** Transfers ownership of the payload, so that the call does not keep it in memory. */
    ByteBuffer takePayload() {
        ByteBuffer taken = payload;
        payload = null;
        return taken == null ? MessageFrame.NO_PAYLOAD : taken;
    }

    /** As {@link #takePayload}, for a large payload; null if it is not large. */
    @Nullable
    ChunkedPayload takeChunks() {
        ChunkedPayload taken = chunks;
        chunks = null;
        return taken;
    }

    /** Transfers ownership of the pooled buffer that holds the payload; null if that is on the heap. */
    @Nullable
    PooledBuffer takePooled() {
        PooledBuffer taken = pooled;
        pooled = null;
        return taken;
    }

    Map<String, String> context() {
        return context;
    }

    /** The message whose handler sends this one; null if there is none. */
    public @Nullable Delivery parent() {
        return parent;
    }

    /** Clears {@link #parent}, so that it is not kept in memory until the peer has finished this message. */
    public void clearParent() {
        parent = null;
    }

    /** Marks this as a nested call: the handler of an inbound message of this exchange sends it. */
    void nestIn(Delivery sender) {
        origin = sender.owner();
        // Nothing waits for the handler of a message without a reply.
        depth = sender.message().wantsReply() ? Math.min(sender.depth() + 1, MessageCodec.MAX_DEPTH) : 1;
        if (wantsReply) {
            sender.onRequestSent();
        }
    }

    int depth() {
        return depth;
    }

    /**
     * Whether this call must be handled after an earlier one, because the same handler sent both, or handlers that run
     * in order did.
     */
    boolean follows(OutboundCall earlier) {
        return depth > 0 && depth == earlier.depth && origin == earlier.origin;
    }

    /** Whether its node is dialled even if it has left the cluster. */
    public boolean reachesLeftMember() {
        return false;
    }

    /** Whether a reply is waited for. */
    public boolean wantsReply() {
        return wantsReply;
    }

    /** How long to wait, in milliseconds. */
    public long timeoutMillis() {
        return timeoutMillis;
    }

    /** Whether the message was sent on a link, so the peer may have received it. On the loop, or once the call ends. */
    public boolean wasSent() {
        return number > 0;
    }

    boolean isDone() {
        return done;
    }

    /** Marks it as ended; false if it was already. */
    boolean markDone() {
        boolean first = !done;
        done = true;
        PooledBuffer unsent = takePooled();
        if (unsent != null) {
            unsent.release();
        }
        if (first && wantsReply && depth > 0 && parent != null) {
            parent.onRequestEnded();
        }
        return first;
    }

    @Override
    public String toString() {
        return (wantsReply ? "request to " : "message to ") + address + " of " + to;
    }
}
