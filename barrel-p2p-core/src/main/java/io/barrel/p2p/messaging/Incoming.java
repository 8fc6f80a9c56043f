package io.barrel.p2p.messaging;

import io.barrel.p2p.wire.MalformedInputException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The receive window of a conversation: which messages have arrived, are consumed, and are acknowledged. */
final class Incoming {

    /** This many consumed but unacknowledged bytes are acknowledged at once: the peer may be waiting for it. */
    private static final long TELL_AT = Outgoing.WINDOW / 4;

    /** How many finished messages may stay among the others before they are removed. */
    private static final int FEW = 64;

    private final Deque<Delivery> undone = new ArrayDeque<>();

    /**
     * Rejected one-way messages whose failures the peer has not acknowledged. Until it has, they and all later ones do
     * not count as received, or it would consider them delivered.
     */
    private final Deque<Long> refused = new ArrayDeque<>();

    /** How many of them are finished, but come after others that are not. */
    private int outOfTurn;

    /** Whether messages were dropped for lack of memory. Their retransmission is requested. */
    private boolean dropped;

    /**
     * Whether messages were ever dropped. One that was sent after them may still arrive over a superseded link after
     * they were retransmitted over the new one.
     */
    private boolean incomplete;

    /** The last message that a handler waits for behind dropped ones. */
    private long urgent;

    private long undoneBytes;
    private long received;
    private long consumed;
    private long toldReceived;
    private long toldConsumed;
    private long untoldBytes;

    /**
     * Whether a message is the next one, which must be added, passed or dropped. One that arrived before is not, nor is one
     * that follows a dropped one.
     *
     * @throws MalformedInputException if one before it is missing though none was ever dropped, or the sender exceeds the window
     */
    boolean isNext(long number) {
        if (number > received + 1) {
            if (incomplete) {
                return false;
            }
            throw new MalformedInputException("message " + number + " came after " + received);
        }
        if (number <= received) {
            // It was retransmitted, because an acknowledgement was lost.
            toldReceived = 0;
            return false;
        }
        if (undoneBytes > Outgoing.WINDOW) {
            throw new MalformedInputException("more than " + Outgoing.WINDOW + " bytes that are not done with");
        }
        return true;
    }

    /** There is no memory for the next message. It counts as not received, and those after it are dropped as well. */
    void drop() {
        dropped = true;
        incomplete = true;
    }

    /** Whether the next message may be dropped. Otherwise it must be rejected if there is no memory for it. */
    boolean mayDrop() {
        return received >= urgent;
    }

    /**
     * Notes that a handler waits for a message that {@linkplain #isNext is not the next one}.
     *
     * @return whether a retransmission must be requested now
     */
    boolean hurry(long number) {
        if (!dropped || number <= received) {
            return false;
        }
        boolean first = mayDrop();
        urgent = Math.max(urgent, number);
        return first;
    }

    /** Whether the peer must retransmit messages. */
    boolean hasDropped() {
        return dropped;
    }

    private void receive() {
        received++;
        dropped = false;
    }

    /** Adds the next message, which a handler will finish. */
    void add(Delivery delivery) {
        receive();
        undone.add(delivery);
        undoneBytes += delivery.bytes();
    }

    /** The next frame needs no handler: it counts as finished now, unless earlier ones are not. */
    void pass() {
        receive();
        if (undone.isEmpty()) {
            consumed = received;
        }
    }

    /** A handler has finished a message. */
    void taken(Delivery delivery) {
        settle(delivery);
        delivery.take();
        outOfTurn++;
        while (!undone.isEmpty() && undone.element().isTaken()) {
            undone.remove();
            outOfTurn--;
        }
        if (outOfTurn > FEW && outOfTurn > undone.size() / 2) {
            undone.removeIf(Delivery::isTaken);
            outOfTurn = 0;
        }
        consumed = undone.isEmpty() ? received : undone.element().number() - 1;
    }

    /** A message does not count for the window any more, because it was answered or is finished. */
    void settle(Delivery delivery) {
        if (delivery.settle()) {
            undoneBytes -= delivery.bytes();
            untoldBytes += delivery.bytes();
        }
    }

    /** The message with that number, if it has arrived, is not consumed and is not a batch; else null. */
    @Nullable
    Delivery undone(long number) {
        for (Iterator<Delivery> latest = undone.descendingIterator(); number > 0 && latest.hasNext(); ) {
            Delivery delivery = latest.next();
            if (delivery.number() <= number) {
                return delivery.number() == number && !delivery.isTaken() && delivery.messages() == 1 ? delivery : null;
            }
        }
        return null;
    }

    /** The latest message, which wants no reply, was rejected. */
    void refuse() {
        refused.add(received);
    }

    /** The peer has acknowledged the reply to a message, or its failure. */
    void answered(long number) {
        if (!refused.isEmpty() && refused.element() == number) {
            refused.remove();
        }
    }

    /** The peer will get no replies and failures but those to these messages. */
    void keepRefused(Set<Long> numbers) {
        refused.retainAll(numbers);
    }

    boolean mustTellNow() {
        return untoldBytes >= TELL_AT;
    }

    boolean isUntold() {
        return toldReceived < received() || toldConsumed < consumed();
    }

    /** An acknowledgement is being sent. */
    void told() {
        toldReceived = received();
        toldConsumed = consumed();
        untoldBytes = 0;
    }

    long received() {
        return refused.isEmpty() ? received : refused.element() - 1;
    }

    long consumed() {
        return Math.min(consumed, received());
    }

    boolean isIdle() {
        return undone.isEmpty();
    }

    void cancel() {
        undone.forEach(Delivery::cancel);
    }
}
