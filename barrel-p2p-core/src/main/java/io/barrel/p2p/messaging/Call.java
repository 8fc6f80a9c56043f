package io.barrel.p2p.messaging;

import io.barrel.p2p.wire.BufferPool;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PooledBuffer;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An outbound message or request. Compared by identity; confined to the exchange it is submitted to.
 */
public class Call {

    private final NodeId to;
    private final String address;
    private @Nullable ByteBuffer payload;
    private @Nullable Pieces pieces;
    private @Nullable PooledBuffer pooled;
    private final Map<String, String> context;
    private final boolean wantsReply;
    private final int messages;
    private final long timeoutMillis;
    private @Nullable Delivery within;
    private @Nullable Conversation origin;
    private int depth;
    private boolean done;

    /** Its conversation, once it is submitted; its number is 0 until it is sent. */
    @Nullable
    Conversation conversation;

    long number;

    /** Its entry in the send window, once it is submitted. */
    @Nullable
    Item item;

    /** Its position in the {@link Deadlines}. */
    long deadline;

    @Nullable
    Call before;

    @Nullable
    Call after;

    /**
     * A message.
     *
     * @param payload must not be changed any more, or not before {@link #copyPayload}
     * @param timeoutMillis how long to wait for its arrival, or for its reply
     */
    public Call(
            NodeId to,
            String address,
            ByteBuffer payload,
            Map<String, String> context,
            boolean wantsReply,
            long timeoutMillis) {
        this(to, address, payload, context, wantsReply, timeoutMillis, null);
    }

    /**
     * A message that a handler sends.
     *
     * @param payload must not be changed any more, or not before {@link #copyPayload}
     * @param timeoutMillis how long to wait for its arrival, or for its reply
     * @param within the message that the handler handles; null if no handler sends this one
     */
    public Call(
            NodeId to,
            String address,
            ByteBuffer payload,
            Map<String, String> context,
            boolean wantsReply,
            long timeoutMillis,
            @Nullable Delivery within) {
        this.to = to;
        this.address = address;
        this.payload = payload;
        this.context = context;
        this.wantsReply = wantsReply;
        this.messages = 1;
        this.timeoutMillis = timeoutMillis;
        this.within = within;
    }

    /**
     * Messages without a reply, which arrive or fail together.
     *
     * @param run the encoded batch; must not be changed any more
     * @param pooled the buffer that holds the batch, which this call releases; null if it is on the heap
     * @param messages the number of messages; if it is 1, the batch is the payload itself
     * @param timeoutMillis how long to wait for their arrival
     */
    public Call(
            NodeId to,
            String address,
            ByteBuffer run,
            @Nullable PooledBuffer pooled,
            int messages,
            long timeoutMillis) {
        this.to = to;
        this.address = address;
        this.payload = run;
        this.pooled = pooled;
        this.context = Map.of();
        this.wantsReply = false;
        this.messages = messages;
        this.timeoutMillis = timeoutMillis;
    }

    /** How many messages it has: more than 1 for a {@link Run}. */
    public int messages() {
        return messages;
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
        pieces = Pieces.of(borrowed);
        if (pieces == null) {
            pooled = length < BufferPool.WORTHWHILE ? null : pool.take(length);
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
    Pieces takePieces() {
        Pieces taken = pieces;
        pieces = null;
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
    public @Nullable Delivery within() {
        return within;
    }

    /** Clears {@link #within}, so that it is not kept in memory until the peer has finished this message. */
    public void leave() {
        within = null;
    }

    /** Marks this as a nested call: the handler of an inbound message of this exchange sends it. */
    void nest(Delivery sender) {
        origin = sender.in();
        // Nothing waits for the handler of a message without a reply.
        depth = sender.message().wantsReply() ? Math.min(sender.depth() + 1, MessageCodec.MAX_DEPTH) : 1;
        if (wantsReply) {
            sender.asked();
        }
    }

    int depth() {
        return depth;
    }

    /**
     * Whether it must be handled after one that was sent earlier, because the same handler or handlers in the same order
     * sent both.
     */
    boolean follows(Call earlier) {
        return depth > 0 && depth == earlier.depth && origin == earlier.origin;
    }

    /** Whether a reply is waited for. */
    public boolean wantsReply() {
        return wantsReply;
    }

    /** How long to wait, in milliseconds. */
    public long timeoutMillis() {
        return timeoutMillis;
    }

    /** Whether the message was sent on a link, so that the other node may have received it. On the loop, or after the call has ended. */
    public boolean wasSent() {
        return number > 0;
    }

    boolean isDone() {
        return done;
    }

    /** Marks it as ended; false if it was already. */
    boolean end() {
        boolean first = !done;
        done = true;
        PooledBuffer unsent = takePooled();
        if (unsent != null) {
            unsent.release();
        }
        if (first && wantsReply && depth > 0 && within != null) {
            within.answered();
        }
        return first;
    }

    @Override
    public String toString() {
        return (wantsReply ? "request to " : "message to ") + address + " of " + to;
    }
}
