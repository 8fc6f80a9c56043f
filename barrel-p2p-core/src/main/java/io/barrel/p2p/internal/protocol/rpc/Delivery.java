package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.messaging.Message;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An inbound message for a handler, or a {@link Batch} of them. Compared by identity. The loop owns it, except for the
 * progress through a batch, which belongs to the {@code -handlers} thread that has begun it; the monitor of the
 * {@link OrderingGate} passes that on. What both sides change while a handler runs is volatile.
 */
public final class Delivery {

    private static final int SMALL_BYTES = 512;

    private final Conversation conversation;
    private final long number;
    private final int depth;
    private final int messageCount;
    private final int bytes;

    /** The batch that it belongs to; null if it came alone. */
    private final @Nullable Delivery batch;

    /** The unread rest of a batch; null for a single message. */
    private @Nullable ByteBuffer rest;

    /** The message of a batch that is being handled; null unless the handler needed it. */
    private volatile @Nullable Delivery current;

    /** How many messages of a batch were dispatched. */
    private int dispatched;

    /** How many dispatched messages are not finished, if they are handled in any order. On the loop. */
    private int unfinished;

    /** Read by any thread; without its content once that need not be kept. */
    private Message message;

    private boolean memoryReserved;
    private boolean rejected;
    private boolean ordered = true;
    private volatile boolean started;
    private boolean consumed;
    private boolean settled;
    private boolean awaitedByHandler;
    private @Nullable Delivery predecessor;
    private @Nullable Delivery successor;
    private int pendingRequests;
    private volatile boolean cancelled;

    /**
     * A received message.
     *
     * @param messageCount the number of messages if it is a batch, else 1
     */
    Delivery(Conversation conversation, long number, Message message, int messageCount, int depth) {
        this.conversation = conversation;
        this.number = number;
        this.message = message;
        this.messageCount = messageCount;
        this.depth = depth;
        this.batch = null;
        this.rest = messageCount > 1 ? message.payload() : null;
        this.bytes = Batch.windowBytes(messageCount, message.payload());
    }

    private Delivery(Delivery batch, Message message) {
        this.conversation = batch.conversation;
        this.number = batch.number;
        this.message = message;
        this.messageCount = 1;
        this.depth = batch.depth;
        this.batch = batch;
        this.bytes = 0;
    }

    /** How many messages it has. */
    public int messageCount() {
        return messageCount;
    }

    /** How many of its messages were not passed to the handler yet. */
    public int remaining() {
        return messageCount - dispatched;
    }

    /** Whether the next message of a batch may be handled now. If not, {@link #begin} says when to resume. */
    public boolean canContinue() {
        return conversation.ordering.canContinue(this);
    }

    /** Yields to others before the next message of a batch, which resumes at the next {@link #begin}. */
    public void pause() {
        conversation.ordering.pause(this);
    }

    void clearCurrent() {
        current = null;
    }

    /** Takes the next message of a batch, for an ordered handler; null if there is none. */
    public @Nullable Message next() {
        dispatched++;
        ByteBuffer payload = rest == null ? null : Batch.next(rest);
        return payload == null ? null : withPayload(payload);
    }

    private Message withPayload(ByteBuffer payload) {
        return new Message(message.from(), message.address(), payload, message.context(), message.wantsReply());
    }

    /**
     * The parent of the calls that the handler makes: this delivery, or the current message of a batch. Most handlers
     * make none, so that one is created lazily. On the thread of the handler.
     */
    public Delivery currentDelivery() {
        if (messageCount == 1) {
            return this;
        }
        Delivery part = current;
        if (part == null) {
            part = new Delivery(this, withPayload(MessageFrame.NO_PAYLOAD));
            current = part;
        }
        return part;
    }

    /** Splits a batch into its messages, for an unordered handler. On the loop. */
    public List<Delivery> split() {
        List<Delivery> parts = new ArrayList<>();
        for (Message next = next(); next != null; next = next()) {
            parts.add(new Delivery(this, next));
        }
        unfinished = parts.size();
        return parts;
    }

    /** Returns what finishes with this one: itself, its batch if it was the last, else null. On the loop. */
    @Nullable
    Delivery finishOne() {
        return batch == null ? this : --batch.unfinished == 0 ? batch : null;
    }

    /** How much memory it takes while it is kept. */
    long memory() {
        int payload = bytes - messageCount * SendWindow.OVERHEAD_BYTES;
        return (messageCount > 1 ? payload : NodeMemory.heapSize(payload))
                + (long) messageCount * NodeMemory.MESSAGE_OVERHEAD_BYTES;
    }

    /** Its memory was reserved. */
    void markReserved() {
        memoryReserved = true;
    }

    /** Marks its memory as released; false if none was reserved. */
    boolean release() {
        boolean held = memoryReserved;
        memoryReserved = false;
        return held;
    }

    /** Drops the payload, which no handler will read any more. A small one is not worth another object. */
    void dropPayload() {
        if (bytes > SMALL_BYTES) {
            message = withPayload(MessageFrame.NO_PAYLOAD);
            rest = null;
            current = null;
        }
    }

    /** There is no memory for it, so no handler gets it. */
    void reject() {
        dropPayload();
        rejected = true;
    }

    boolean isRejected() {
        return rejected;
    }

    /** The message for the handler. */
    public Message message() {
        return message;
    }

    /** The result of {@link #begin}. */
    public enum BeginResult {
        /** The message must be handled now. */
        NOW,
        /** The message is being handled or was handled already, out of order. */
        ALREADY_BEGUN,
        /**
         * The message must wait for others that are handled out of order; the last {@link #end} of them returns true.
         */
        NOT_YET
    }

    /** Tries to begin handling it. Any thread, for the messages of a conversation one after the other. */
    public BeginResult begin() {
        return conversation.ordering.begin(this);
    }

    /** No handler will get it. Any thread. False if one got it already, out of order. */
    public boolean abandon() {
        return conversation.ordering.abandon(this);
    }

    /** Its handler has returned. Any thread. True if other messages had to wait for that and must begin now. */
    public boolean end() {
        return conversation.ordering.end(this);
    }

    /** Whether a handler has got it. Any thread. */
    public boolean isStarted() {
        return started;
    }

    void setStarted(boolean now) {
        started = now;
    }

    /** Messages with an equal key are handled one after the other. */
    public Object orderingKey() {
        return ordered ? conversation : this;
    }

    /** Equal for the messages of one sender to one address. */
    public Object conversationKey() {
        return conversation;
    }

    /** Its handler is unordered. Called before it is queued. */
    public void markUnordered() {
        ordered = false;
    }

    boolean isOrdered() {
        return ordered;
    }

    /** Whether the caller does not wait for the reply any more. Any thread. */
    public boolean isCancelled() {
        return cancelled || (batch != null && batch.cancelled);
    }

    void cancel() {
        cancelled = true;
    }

    Conversation owner() {
        return conversation;
    }

    long number() {
        return number;
    }

    /** How many handlers wait for it, in a chain of requests. */
    public int depth() {
        return depth;
    }

    /** Whether a handler waits for this message, or for a message that must come after it. */
    boolean isAwaited() {
        return awaitedByHandler;
    }

    void markAwaited() {
        awaitedByHandler = true;
    }

    /** This message must not be handled out of order before {@code other} is finished; null for no such message. */
    void runAfter(@Nullable Delivery other) {
        if (other != null && other.successor == null) {
            predecessor = other;
            other.successor = this;
        }
    }

    @Nullable
    Delivery predecessor() {
        return predecessor;
    }

    /** This message is finished: returns the message that had to wait for it, if any. */
    @Nullable
    Delivery unlinkSuccessor() {
        Delivery next = successor;
        successor = null;
        if (next != null) {
            next.predecessor = null;
        }
        return next;
    }

    /** Whether its handler waits for the reply to a request of its own. On the loop. */
    public boolean isAwaitingReply() {
        Delivery part = current;
        return part == null ? pendingRequests > 0 : part.isAwaitingReply();
    }

    /** Its handler sent a request. */
    void onRequestSent() {
        pendingRequests++;
    }

    /** A request of its handler has ended. */
    void onRequestEnded() {
        pendingRequests--;
    }

    int bytes() {
        return bytes;
    }

    /** Marks it as settled; false if it was already. */
    boolean settle() {
        boolean first = !settled;
        settled = true;
        return first;
    }

    boolean isConsumed() {
        return consumed;
    }

    void markConsumed() {
        consumed = true;
    }
}
