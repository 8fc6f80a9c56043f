package io.barrel.p2p.messaging;

import io.barrel.p2p.memory.Memory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An inbound message for a handler, or a {@link Run} of them. Compared by identity. */
public final class Delivery {

    private static final int FEW = 512;

    private final Conversation conversation;
    private final long number;
    private final int depth;
    private final int messages;
    private final int bytes;

    /** The batch that it belongs to; null if it came alone. */
    private final @Nullable Delivery run;

    /** The unread rest of a batch; null for a single message. */
    private @Nullable ByteBuffer rest;

    /** The message of a batch that is being handled; null unless the handler needed it. */
    private volatile @Nullable Delivery current;

    /** How many messages of a batch were dispatched. */
    private int passed;

    /** How many of them are not finished, if they are handled in any order. On the loop. */
    private int unfinished;

    /** Read by any thread; without its content once that need not be kept. */
    private Message message;

    private boolean holding;
    private boolean refused;
    private boolean ordered = true;
    private volatile boolean begun;
    private boolean taken;
    private boolean settled;
    private boolean awaited;
    private @Nullable Delivery before;
    private @Nullable Delivery after;
    private int unanswered;
    private volatile boolean cancelled;

    /**
     * A received message.
     *
     * @param messages the number of messages if it is a batch, else 1
     */
    Delivery(Conversation conversation, long number, Message message, int messages, int depth) {
        this.conversation = conversation;
        this.number = number;
        this.message = message;
        this.messages = messages;
        this.depth = depth;
        this.run = null;
        this.rest = messages > 1 ? message.payload() : null;
        this.bytes = Run.counted(messages, message.payload());
    }

    private Delivery(Delivery run, Message message) {
        this.conversation = run.conversation;
        this.number = run.number;
        this.message = message;
        this.messages = 1;
        this.depth = run.depth;
        this.run = run;
        this.bytes = 0;
    }

    /** How many messages it has. */
    public int messages() {
        return messages;
    }

    /** How many of its messages were not passed to the handler yet. */
    public int left() {
        return messages - passed;
    }

    /** Whether the next message of a batch may be handled now. If not, {@link #begin} says when to resume. */
    public boolean goesOn() {
        return conversation.turn.goesOn(this);
    }

    /** Yields to others before the next message of a batch, which resumes at the next {@link #begin}. */
    public void pause() {
        conversation.turn.pause(this);
    }

    void forgetCurrent() {
        current = null;
    }

    /** Takes the next message of a batch, for an ordered handler; null if there is none. */
    public @Nullable Message next() {
        passed++;
        ByteBuffer payload = rest == null ? null : Run.next(rest);
        return payload == null ? null : withPayload(payload);
    }

    private Message withPayload(ByteBuffer payload) {
        return new Message(message.from(), message.address(), payload, message.context(), message.wantsReply());
    }

    /**
     * The parent of the calls that the handler makes: this delivery, or the current message of a batch. Most handlers
     * make none, so that one is created lazily. On the thread of the handler.
     */
    public Delivery handled() {
        if (messages == 1) {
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
    public List<Delivery> apart() {
        List<Delivery> parts = new ArrayList<>();
        for (Message next = next(); next != null; next = next()) {
            parts.add(new Delivery(this, next));
        }
        unfinished = parts.size();
        return parts;
    }

    /** Returns what finishes with this one: itself, its batch if it was the last, else null. On the loop. */
    @Nullable
    Delivery finished() {
        return run == null ? this : --run.unfinished == 0 ? run : null;
    }

    /** How much memory it takes while it is kept. */
    long memory() {
        int payload = bytes - messages * Outgoing.OVERHEAD;
        return (messages > 1 ? payload : Memory.size(payload)) + (long) messages * Memory.OBJECTS;
    }

    /** Its memory was reserved. */
    void hold() {
        holding = true;
    }

    /** Marks its memory as released; false if none was reserved. */
    boolean release() {
        boolean held = holding;
        holding = false;
        return held;
    }

    /** Drops the payload, which no handler will read any more. A small one is not worth another object. */
    void empty() {
        if (bytes > FEW) {
            message = withPayload(MessageFrame.NO_PAYLOAD);
            rest = null;
            current = null;
        }
    }

    /** There is no memory for it, so no handler gets it. */
    void refuse() {
        empty();
        refused = true;
    }

    boolean isRefused() {
        return refused;
    }

    /** The message for the handler. */
    public Message message() {
        return message;
    }

    /** The result of {@link #begin}. */
    public enum Beginning {
        /** It must be handled now. */
        NOW,
        /** It is being handled or was handled already, out of order. */
        BEGUN_BEFORE,
        /** It must wait for messages that are handled out of order; the last {@link #end} of them returns true. */
        NOT_YET
    }

    /** Tries to begin handling it. Any thread, for the messages of a conversation one after the other. */
    public Beginning begin() {
        return conversation.turn.begin(this);
    }

    /** No handler will get it. Any thread. False if one got it already, out of order. */
    public boolean giveUp() {
        return conversation.turn.giveUp(this);
    }

    /** Its handler has returned. Any thread. True if other messages had to wait for that and must begin now. */
    public boolean end() {
        return conversation.turn.end(this);
    }

    boolean isBegun() {
        return begun;
    }

    void setBegun(boolean now) {
        begun = now;
    }

    /** Messages with an equal key are handled one after the other. */
    public Object queue() {
        return ordered ? conversation : this;
    }

    /** Equal for the messages of one sender to one address. */
    public Object conversation() {
        return conversation;
    }

    /** Its handler is unordered. Called before it is queued. */
    public void leaveOrder() {
        ordered = false;
    }

    boolean isOrdered() {
        return ordered;
    }

    /** Whether the caller does not wait for the reply any more. Any thread. */
    public boolean isCancelled() {
        return cancelled || (run != null && run.cancelled);
    }

    void cancel() {
        cancelled = true;
    }

    Conversation in() {
        return conversation;
    }

    long number() {
        return number;
    }

    /** How many handlers wait for it, in a chain of requests. */
    public int depth() {
        return depth;
    }

    /** Whether a handler waits for it, or for one that must come after it. */
    boolean isAwaited() {
        return awaited;
    }

    void await() {
        awaited = true;
    }

    /** It must not be handled out of order before the other one is finished; null if there is none. */
    void follow(@Nullable Delivery other) {
        if (other != null && other.after == null) {
            before = other;
            other.after = this;
        }
    }

    @Nullable
    Delivery before() {
        return before;
    }

    /** It is finished: returns the one that had to wait for it, if any. */
    @Nullable
    Delivery leave() {
        Delivery next = after;
        after = null;
        if (next != null) {
            next.before = null;
        }
        return next;
    }

    /** Whether its handler waits for the reply to a request of its own. On the loop. */
    public boolean waits() {
        Delivery part = current;
        return part == null ? unanswered > 0 : part.waits();
    }

    /** Its handler sent a request. */
    void asked() {
        unanswered++;
    }

    /** A request of its handler has ended. */
    void answered() {
        unanswered--;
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

    boolean isTaken() {
        return taken;
    }

    void take() {
        taken = true;
    }
}
