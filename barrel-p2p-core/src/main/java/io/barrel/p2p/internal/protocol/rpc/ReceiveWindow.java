package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.wire.MalformedInputException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The receive window of a conversation: which messages have arrived, are consumed, and are acknowledged. */
final class ReceiveWindow {

    /** This many consumed but unacknowledged bytes are acknowledged at once: the peer may be waiting for it. */
    private static final long ACK_THRESHOLD_BYTES = SendWindow.WINDOW_BYTES / 4;

    /** How many finished messages may stay among the others before they are removed. */
    private static final int COMPACTION_THRESHOLD = 64;

    private final Deque<Delivery> unconsumed = new ArrayDeque<>();

    /**
     * Rejected one-way messages whose failures the peer has not acknowledged. Until it has, they and all later ones do
     * not count as received, or it would consider them delivered.
     */
    private final Deque<Long> rejected = new ArrayDeque<>();

    /** How many messages in {@link #unconsumed} are finished, but come after others that are not. */
    private int consumedOutOfOrder;

    /** Whether messages were dropped for lack of memory. Their retransmission is requested. */
    private boolean dropped;

    /**
     * Whether messages were ever dropped. One that was sent after them may still arrive over a superseded link after
     * they were retransmitted over the new one.
     */
    private boolean everDropped;

    /** The last message that a handler waits for behind dropped ones. */
    private long urgentUpTo;

    private long unconsumedBytes;
    private long received;
    private long consumed;
    private long ackSentReceived;
    private long ackSentConsumed;
    private long ackPendingBytes;

    /**
     * Whether a message is the next one, which must be added, passed or dropped. One that arrived before is not, nor is
     * one that follows a dropped one.
     *
     * @throws MalformedInputException if there is a gap though nothing was dropped, or the sender exceeds the window
     */
    boolean isNext(long number) {
        if (number > received + 1) {
            if (everDropped) {
                return false;
            }
            throw new MalformedInputException("message " + number + " came after " + received);
        }
        if (number <= received) {
            // The message was retransmitted, because an acknowledgement was lost.
            ackSentReceived = 0;
            return false;
        }
        if (unconsumedBytes > SendWindow.WINDOW_BYTES) {
            throw new MalformedInputException("more than " + SendWindow.WINDOW_BYTES + " bytes that are not done with");
        }
        return true;
    }

    /** There is no memory for the next message. It counts as not received, and those after it are dropped as well. */
    void drop() {
        dropped = true;
        everDropped = true;
    }

    /** Whether the next message may be dropped. Otherwise it must be rejected if there is no memory for it. */
    boolean canDrop() {
        return received >= urgentUpTo;
    }

    /**
     * Notes that a handler waits for a message that {@linkplain #isNext is not the next one}.
     *
     * @return whether a retransmission must be requested now
     */
    boolean markUrgent(long number) {
        if (!dropped || number <= received) {
            return false;
        }
        boolean first = canDrop();
        urgentUpTo = Math.max(urgentUpTo, number);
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
        unconsumed.add(delivery);
        unconsumedBytes += delivery.bytes();
    }

    /** The next frame needs no handler: it counts as finished now, unless earlier ones are not. */
    void addConsumed(int payloadBytes) {
        receive();
        ackPendingBytes += SendWindow.OVERHEAD_BYTES + payloadBytes;
        if (unconsumed.isEmpty()) {
            consumed = received;
        }
    }

    /** A handler has finished a message. */
    void onConsumed(Delivery delivery) {
        settle(delivery);
        delivery.markConsumed();
        consumedOutOfOrder++;
        while (!unconsumed.isEmpty() && unconsumed.element().isConsumed()) {
            unconsumed.remove();
            consumedOutOfOrder--;
        }
        if (consumedOutOfOrder > COMPACTION_THRESHOLD && consumedOutOfOrder > unconsumed.size() / 2) {
            unconsumed.removeIf(Delivery::isConsumed);
            consumedOutOfOrder = 0;
        }
        consumed = unconsumed.isEmpty() ? received : unconsumed.element().number() - 1;
    }

    /** A message does not count for the window any more, because it was answered or is finished. */
    void settle(Delivery delivery) {
        if (delivery.settle()) {
            unconsumedBytes -= delivery.bytes();
            ackPendingBytes += delivery.bytes();
        }
    }

    /** The message with that number, if it has arrived, is not consumed and is not a batch; else null. */
    @Nullable
    Delivery findUnconsumed(long number) {
        for (Iterator<Delivery> latest = unconsumed.descendingIterator(); number > 0 && latest.hasNext(); ) {
            Delivery delivery = latest.next();
            if (delivery.number() <= number) {
                return delivery.number() == number && !delivery.isConsumed() && delivery.messageCount() == 1
                        ? delivery
                        : null;
            }
        }
        return null;
    }

    /** The latest message, which wants no reply, was rejected. */
    void rejectLast() {
        rejected.add(received);
    }

    /** The peer has acknowledged the reply to a message, or its failure. */
    void onReplyAcked(long number) {
        if (!rejected.isEmpty() && rejected.element() == number) {
            rejected.remove();
        }
    }

    /** Forgets the rejected messages except {@code numbers}, because the peer will get no failure for the others. */
    void retainRejected(Set<Long> numbers) {
        rejected.retainAll(numbers);
    }

    boolean isAckUrgent() {
        return ackPendingBytes >= ACK_THRESHOLD_BYTES;
    }

    boolean isAckPending() {
        return ackSentReceived < received() || ackSentConsumed < consumed();
    }

    /** An acknowledgement is being sent. */
    void onAckSent() {
        ackSentReceived = received();
        ackSentConsumed = consumed();
        ackPendingBytes = 0;
    }

    long received() {
        return rejected.isEmpty() ? received : rejected.element() - 1;
    }

    long consumed() {
        return Math.min(consumed, received());
    }

    boolean isIdle() {
        return unconsumed.isEmpty();
    }

    void cancel() {
        unconsumed.forEach(Delivery::cancel);
    }
}
