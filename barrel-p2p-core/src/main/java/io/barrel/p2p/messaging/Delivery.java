package io.barrel.p2p.messaging;

import io.barrel.p2p.memory.Memory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message of another node for a handler of this one, or a {@link Run} of them. Compared by identity. */
public final class Delivery {

    private static final int FEW = 512;

    private final Conversation conversation;
    private final long number;
    private final int depth;
    private final int messages;
    private final int bytes;

    /** The run that it is a part of; null if it came alone. */
    private final @Nullable Delivery run;

    /** What was not taken of a run; null for a single message. */
    private @Nullable ByteBuffer rest;

    /** The part of a run that a handler has now; null unless the handler needed it. */
    private volatile @Nullable Delivery current;

    /** How many messages of a run were taken. */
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
     * A message that came.
     *
     * @param messages how many it has if it is a run, else 1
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

    /** Whether the next message of a run may be handled now. If not, {@link #begin} says when the run goes on. */
    public boolean goesOn() {
        return conversation.turn.goesOn(this);
    }

    /** Others have their turn before the next message of a run. It goes on when it {@linkplain #begin begins} again. */
    public void pause() {
        conversation.turn.pause(this);
    }

    void forgetCurrent() {
        current = null;
    }

    /** Takes the next message of a run, for a handler that gets them in order; null if there is none. */
    public @Nullable Message next() {
        passed++;
        ByteBuffer payload = rest == null ? null : Run.next(rest);
        return payload == null ? null : withPayload(payload);
    }

    private Message withPayload(ByteBuffer payload) {
        return new Message(message.from(), message.address(), payload, message.context(), message.wantsReply());
    }

    /**
     * What the handler sends its own messages for: this one, or the part of a run that it has now. Most handlers send none, so a part is only made
     * here. On the thread of the handler.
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

    /** Takes all messages of a run, for a handler that gets them in any order. On the loop. */
    public List<Delivery> apart() {
        List<Delivery> parts = new ArrayList<>();
        for (Message next = next(); next != null; next = next()) {
            parts.add(new Delivery(this, next));
        }
        unfinished = parts.size();
        return parts;
    }

    /** What is finished when this is: the run if it was the last of one that was taken apart, null if others are left. On the loop. */
    @Nullable
    Delivery finished() {
        return run == null ? this : --run.unfinished == 0 ? run : null;
    }

    /** How much memory it takes while it is kept. */
    long memory() {
        int payload = bytes - messages * Outgoing.OVERHEAD;
        return (messages > 1 ? payload : Memory.size(payload)) + (long) messages * Memory.OBJECTS;
    }

    /** Its memory was taken. */
    void hold() {
        holding = true;
    }

    /** Its memory is to be given back; false if it has none. */
    boolean release() {
        boolean held = holding;
        holding = false;
        return held;
    }

    /** No handler will read its content any more. A small one is not worth another object. */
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

    /** Its turn has come. Any thread, for the messages of a conversation one after the other. */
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

    /** What is handled one after the other: the messages with an equal queue. */
    public Object queue() {
        return ordered ? conversation : this;
    }

    /** Equal for the messages of one sender to one address. */
    public Object conversation() {
        return conversation;
    }

    /** Its handler takes it at any time. Called before it is queued. */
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
