package io.barrel.p2p.messaging;

import io.barrel.p2p.wire.MalformedInputException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The send window of a conversation: the queued messages, and those in flight that the peer has not consumed. Payloads
 * are kept until they are acknowledged, and are retransmitted over a new link. The bytes in flight are bounded, so a
 * slow handler applies backpressure to its callers.
 */
final class Outgoing {

    /** Max bytes that are sent and not consumed; a single message may be larger. */
    static final int WINDOW = 1 << 20;

    /** What a message counts in addition to its payload: its objects at both ends. */
    static final int OVERHEAD = 128;

    /** What the messages of a {@link Run} may count for the window, in bytes. A message that counts more is a large one. */
    static final int FULL = 32 << 10;

    /** How many answered messages may stay among the others before they are removed. */
    private static final int FEW = 64;

    private final Deque<Item> waiting = new ArrayDeque<>();
    private final Deque<Item> flight = new ArrayDeque<>();

    /** Those in flight that the peer has not acknowledged. */
    private final Deque<Item> unheard = new ArrayDeque<>();

    /** Those to retransmit. Some of them may have been acknowledged meanwhile. */
    private final Deque<Item> repeating = new ArrayDeque<>();

    /** How many of the unacknowledged ones want no reply. */
    private int unheardCasts;

    private int waitingMessages;
    private long waitingBytes;
    private long flightBytes;

    /** How many sent messages are answered, but come after others that are not finished. */
    private int answered;

    private long last;

    void add(Item item) {
        waiting.add(item);
        waitingMessages += item.messages;
        waitingBytes += item.bytes();
    }

    /** The call of a queued message has ended: its payload is released now, not when it is dequeued. */
    void drop(Item item) {
        waitingBytes -= item.bytes() - OVERHEAD;
        item.abandon();
    }

    /** The next one to send, with its number; null if nothing waits or the window is full. */
    @Nullable
    Item next() {
        Item item = first();
        if (item == null || (!flight.isEmpty() && flightBytes + item.bytes() > WINDOW)) {
            return null;
        }
        // First, because it may fail for lack of memory. Then the message stays queued.
        item.join();
        removeFirst();
        item.number = ++last;
        item.behind = behind(item.call);
        flight.add(item);
        unheard.add(item);
        unheardCasts += item.kind.isCast() ? item.messages : 0;
        flightBytes += item.bytes();
        return item;
    }

    /** What the next one to send counts for the window; 0 if none waits. */
    int nextBytes() {
        Item item = first();
        return item == null ? 0 : item.bytes();
    }

    /** The first one that waits and is still wanted; null if there is none. */
    private @Nullable Item first() {
        while (!waiting.isEmpty() && waiting.peek().isPointless()) {
            removeFirst().drop();
        }
        return waiting.peek();
    }

    private Item removeFirst() {
        Item item = waiting.remove();
        waitingMessages -= item.messages;
        waitingBytes -= item.bytes();
        return item;
    }

    /** The number of the last message that must be handled before this one, even if handlers wait for this one. */
    private long behind(@Nullable Call call) {
        if (call != null && call.depth() > 0) {
            for (Iterator<Item> latest = flight.descendingIterator(); latest.hasNext(); ) {
                Item earlier = latest.next();
                if (earlier.call != null && call.follows(earlier.call)) {
                    return earlier.number;
                }
            }
        }
        return 0;
    }

    /** Schedules all unacknowledged messages for retransmission, ahead of the queued ones. */
    void repeat() {
        repeating.clear();
        repeating.addAll(unheard);
    }

    boolean isRepeating() {
        return !repeating.isEmpty();
    }

    /** The next one to retransmit; null if there is none. */
    @Nullable
    Item nextRepeated() {
        Item item = repeating.poll();
        while (item != null && (unheard.isEmpty() || item.number < unheard.element().number)) {
            item = repeating.poll();
        }
        return item;
    }

    /**
     * Handles an acknowledgement of the peer.
     *
     * @param arrived called with each message that is acknowledged for the first time
     * @throws MalformedInputException if it acknowledges what was never sent
     */
    void acknowledge(long receivedTo, long consumedTo, Consumer<Item> arrived) {
        if (receivedTo > last || consumedTo > receivedTo) {
            throw new MalformedInputException(
                    "received to " + receivedTo + " and consumed to " + consumedTo + " of " + last + " messages");
        }
        while (!unheard.isEmpty() && unheard.peek().number <= receivedTo) {
            Item heard = unheard.remove();
            unheardCasts -= heard.kind.isCast() ? heard.messages : 0;
            heard.drop();
            arrived.accept(heard);
        }
        while (!flight.isEmpty() && flight.peek().number <= consumedTo) {
            Item done = flight.remove();
            if (done.answered) {
                answered--;
            } else {
                flightBytes -= done.bytes();
            }
        }
    }

    /** The peer has answered a request out of order, so that it has finished it before earlier ones. */
    void answered(long request) {
        for (Iterator<Item> latest = flight.descendingIterator(); latest.hasNext(); ) {
            Item item = latest.next();
            if (item.number <= request) {
                if (item.number == request && !item.answered) {
                    item.answered = true;
                    flightBytes -= item.bytes();
                    answered++;
                }
                break;
            }
        }
        if (answered > FEW && answered > flight.size() / 2) {
            flight.removeIf(item -> item.answered);
            answered = 0;
        }
    }

    /** Discards the messages in flight, to begin again at number 1; keeps the queued ones. */
    void restart() {
        flight.clear();
        unheard.forEach(Item::drop);
        unheard.clear();
        repeating.clear();
        unheardCasts = 0;
        flightBytes = 0;
        answered = 0;
        last = 0;
    }

    /** The queued and the unacknowledged messages: the only ones with a payload. */
    Stream<Item> unheard() {
        return Stream.concat(waiting.stream(), unheard.stream());
    }

    /**
     * Discards the undelivered replies. The peer will get failures in place of those that were sent, because it
     * expects their sequence numbers.
     */
    void forget(String why) {
        clear(call -> {});
        List<Item> sent = List.copyOf(unheard);
        unheard.clear();
        repeating.clear();
        sent.forEach(item -> unheard.add(item.withoutContent(why)));
    }

    /** Removes the queued messages. */
    void clear(Consumer<Call> lost) {
        clear(item -> true, lost);
    }

    /** Removes the queued batches. */
    void clearRuns(Consumer<Call> lost) {
        clear(item -> item.messages > 1, lost);
    }

    private void clear(Predicate<Item> which, Consumer<Call> lost) {
        for (int left = waiting.size(); left > 0; left--) {
            Item item = removeFirst();
            if (!which.test(item)) {
                add(item);
                continue;
            }
            item.drop();
            if (item.call != null) {
                lost.accept(item.call);
            }
        }
    }

    /** How many one-way messages are unacknowledged. */
    int unheardCasts() {
        return unheardCasts;
    }

    /** The unacknowledged calls, in order. */
    List<Call> unheardCalls() {
        List<Call> calls = new ArrayList<>();
        for (Item item : unheard) {
            if (item.call != null) {
                calls.add(item.call);
            }
        }
        return calls;
    }

    /** The call that was sent with that number; null if it is acknowledged. */
    @Nullable
    Call unheardCall(long number) {
        for (Item item : unheard) {
            if (item.number >= number) {
                return item.number == number ? item.call : null;
            }
        }
        return null;
    }

    /** How many messages are queued. */
    int waiting() {
        return waitingMessages;
    }

    long waitingBytes() {
        return waitingBytes;
    }

    /** Whether a sent message is unacknowledged. */
    boolean awaitsReceipt() {
        return !unheard.isEmpty();
    }

    /** Whether a message is queued, or an unacknowledged one has a payload. */
    boolean hasContent() {
        return !waiting.isEmpty()
                || unheard.stream().anyMatch(item -> item.payload().hasRemaining());
    }

    /** Whether a message is queued or unacknowledged. */
    boolean isUnheard() {
        return !waiting.isEmpty() || awaitsReceipt();
    }

    boolean isIdle() {
        return waiting.isEmpty() && flight.isEmpty();
    }
}
