package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.wire.MalformedInputException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The send window of a conversation: the queued messages, and those in flight that the peer has not consumed. Payloads
 * are kept until they are acknowledged, and are retransmitted over a new link. The bytes in flight are bounded, so a
 * slow handler applies backpressure to its callers.
 */
final class SendWindow {

    /** Max bytes that are sent and not consumed; a single message may be larger. */
    static final int WINDOW_BYTES = 1 << 20;

    /** What a message counts in addition to its payload: its objects at both ends. */
    static final int OVERHEAD_BYTES = 128;

    /** What the messages of a {@link Batch} may count for the window, in bytes. A message that counts more is large. */
    static final int MAX_BATCH_BYTES = 32 << 10;

    /** How many answered messages may stay among the others before they are removed. */
    private static final int COMPACTION_THRESHOLD = 64;

    private final Deque<OutboundMessage> queue = new ArrayDeque<>();
    private final Deque<OutboundMessage> inFlight = new ArrayDeque<>();

    /** The messages in flight that the peer has not acknowledged. */
    private final Deque<OutboundMessage> unacked = new ArrayDeque<>();

    /** The messages to retransmit. Some of them may have been acknowledged meanwhile. */
    private final Deque<OutboundMessage> retransmitQueue = new ArrayDeque<>();

    /** How many of the unacknowledged ones want no reply. */
    private int unackedCasts;

    private int queuedMessages;
    private long queuedBytes;
    private long inFlightBytes;

    /** How many sent messages are answered, but come after others that are not finished. */
    private int repliedOutOfOrder;

    private long lastNumber;

    void add(OutboundMessage item) {
        queue.add(item);
        queuedMessages += item.messageCount;
        queuedBytes += item.bytes();
    }

    /** The call of a queued message has ended: its payload is released now, not when it is dequeued. */
    void drop(OutboundMessage item) {
        queuedBytes -= item.bytes() - OVERHEAD_BYTES;
        item.abandon();
    }

    /** The next one to send, with its number; null if nothing waits or the window is full. */
    @Nullable
    OutboundMessage next() {
        OutboundMessage item = first();
        if (item == null || (!inFlight.isEmpty() && inFlightBytes + item.bytes() > WINDOW_BYTES)) {
            return null;
        }
        // First, because it may fail for lack of memory. Then the message stays queued.
        item.assemble();
        removeFirst();
        item.number = ++lastNumber;
        item.behind = behind(item.call);
        inFlight.add(item);
        unacked.add(item);
        unackedCasts += item.kind.isCast() ? item.messageCount : 0;
        inFlightBytes += item.bytes();
        return item;
    }

    /** What the next one to send counts for the window; 0 if none waits. */
    int nextBytes() {
        OutboundMessage item = first();
        return item == null ? 0 : item.bytes();
    }

    /** The first one that waits and is still wanted; null if there is none. */
    private @Nullable OutboundMessage first() {
        while (!queue.isEmpty() && queue.peek().isAbandoned()) {
            removeFirst().releasePayload();
        }
        return queue.peek();
    }

    private OutboundMessage removeFirst() {
        OutboundMessage item = queue.remove();
        queuedMessages -= item.messageCount;
        queuedBytes -= item.bytes();
        return item;
    }

    /** The number of the last message that must be handled before this one, even if handlers wait for this one. */
    private long behind(@Nullable OutboundCall call) {
        if (call != null && call.depth() > 0) {
            for (Iterator<OutboundMessage> latest = inFlight.descendingIterator(); latest.hasNext(); ) {
                OutboundMessage earlier = latest.next();
                if (earlier.call != null && call.follows(earlier.call)) {
                    return earlier.number;
                }
            }
        }
        return 0;
    }

    /** Schedules all unacknowledged messages for retransmission, ahead of the queued ones. */
    void scheduleRetransmit() {
        retransmitQueue.clear();
        retransmitQueue.addAll(unacked);
    }

    boolean isRetransmitting() {
        return !retransmitQueue.isEmpty();
    }

    /** The next one to retransmit; null if there is none. */
    @Nullable
    OutboundMessage nextRetransmit() {
        OutboundMessage item = retransmitQueue.poll();
        while (item != null && (unacked.isEmpty() || item.number < unacked.element().number)) {
            item = retransmitQueue.poll();
        }
        return item;
    }

    /**
     * Handles an acknowledgement of the peer.
     *
     * @param onAcked called with each message that is acknowledged for the first time
     * @throws MalformedInputException if it acknowledges what was never sent
     */
    void onAck(long receivedTo, long consumedTo, Consumer<OutboundMessage> onAcked) {
        if (receivedTo > lastNumber || consumedTo > receivedTo) {
            throw new MalformedInputException(
                    "received to " + receivedTo + " and consumed to " + consumedTo + " of " + lastNumber + " messages");
        }
        while (!unacked.isEmpty() && unacked.peek().number <= receivedTo) {
            OutboundMessage acked = unacked.remove();
            unackedCasts -= acked.kind.isCast() ? acked.messageCount : 0;
            acked.releasePayload();
            onAcked.accept(acked);
        }
        while (!inFlight.isEmpty() && inFlight.peek().number <= consumedTo) {
            OutboundMessage done = inFlight.remove();
            if (done.replied) {
                repliedOutOfOrder--;
            } else {
                inFlightBytes -= done.bytes();
            }
        }
    }

    /** The peer has answered a request out of order, so that it has finished it before earlier ones. */
    void onRepliedOutOfOrder(long request) {
        for (Iterator<OutboundMessage> latest = inFlight.descendingIterator(); latest.hasNext(); ) {
            OutboundMessage item = latest.next();
            if (item.number <= request) {
                if (item.number == request && !item.replied) {
                    item.replied = true;
                    inFlightBytes -= item.bytes();
                    repliedOutOfOrder++;
                }
                break;
            }
        }
        if (repliedOutOfOrder > COMPACTION_THRESHOLD && repliedOutOfOrder > inFlight.size() / 2) {
            inFlight.removeIf(item -> item.replied);
            repliedOutOfOrder = 0;
        }
    }

    /** Discards the messages in flight, to begin again at number 1; keeps the queued ones. */
    void reset() {
        inFlight.clear();
        unacked.forEach(OutboundMessage::releasePayload);
        unacked.clear();
        retransmitQueue.clear();
        unackedCasts = 0;
        inFlightBytes = 0;
        repliedOutOfOrder = 0;
        lastNumber = 0;
    }

    /** The queued and the unacknowledged messages: the only ones with a payload. */
    Stream<OutboundMessage> undelivered() {
        return Stream.concat(queue.stream(), unacked.stream());
    }

    /**
     * Discards the undelivered replies. The peer will get failures in place of those that were sent, because it
     * expects their sequence numbers.
     */
    void discardReplies(String detail) {
        clear(call -> {});
        List<OutboundMessage> sent = List.copyOf(unacked);
        unacked.clear();
        retransmitQueue.clear();
        sent.forEach(item -> unacked.add(item.asFailure(detail)));
    }

    /** Removes the queued messages. */
    void clear(Consumer<OutboundCall> lost) {
        for (int left = queue.size(); left > 0; left--) {
            OutboundMessage item = removeFirst();
            item.releasePayload();
            if (item.call != null) {
                lost.accept(item.call);
            }
        }
    }

    /** How many one-way messages are unacknowledged. */
    int unackedCasts() {
        return unackedCasts;
    }

    /** The unacknowledged calls, in order. */
    List<OutboundCall> unackedCalls() {
        List<OutboundCall> calls = new ArrayList<>();
        for (OutboundMessage item : unacked) {
            if (item.call != null) {
                calls.add(item.call);
            }
        }
        return calls;
    }

    /** The call that was sent with that number; null if it is acknowledged. */
    @Nullable
    OutboundCall unackedCall(long number) {
        for (OutboundMessage item : unacked) {
            if (item.number >= number) {
                return item.number == number ? item.call : null;
            }
        }
        return null;
    }

    /** How many messages are queued. */
    int queuedMessages() {
        return queuedMessages;
    }

    long queuedBytes() {
        return queuedBytes;
    }

    /** Whether a sent message is unacknowledged. */
    boolean hasUnacked() {
        return !unacked.isEmpty();
    }

    /** Whether a message is queued, or an unacknowledged one has a payload. */
    boolean hasUndeliveredPayload() {
        return !queue.isEmpty()
                || unacked.stream().anyMatch(item -> item.payload().hasRemaining());
    }

    /** Whether a message is queued or unacknowledged. */
    boolean hasUndelivered() {
        return !queue.isEmpty() || hasUnacked();
    }

    boolean isIdle() {
        return queue.isEmpty() && inFlight.isEmpty();
    }
}
