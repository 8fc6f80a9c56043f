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
 * The sending side of a conversation: what waits to be sent, and what was sent and is not finished on the other side.
 * Payloads are kept until the other side has them, and are sent again over a new link. Only so much may be sent before the
 * other side has finished it: this way a slow handler makes its callers wait.
 */
final class Outgoing {

    /** Bytes that may be sent and not finished; a single message may be larger. */
    static final int WINDOW = 1 << 20;

    /** What a message counts in addition to its payload: its objects at both ends. */
    static final int OVERHEAD = 128;

    /** What the messages of a {@link Run} may count for the window, in bytes. A message that counts more is a large one. */
    static final int FULL = 32 << 10;

    /** How many answered messages may stay among the others before they are removed. */
    private static final int FEW = 64;

    private final Deque<Item> waiting = new ArrayDeque<>();
    private final Deque<Item> flight = new ArrayDeque<>();

    /** Those in flight that the other side has not received. */
    private final Deque<Item> unheard = new ArrayDeque<>();

    /** Those that must be sent again. Some of them may have been received meanwhile. */
    private final Deque<Item> repeating = new ArrayDeque<>();

    /** How many of the unheard ones want no reply. */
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

    /** Nobody waits for the answer to a message that was not sent: its content is not kept until its turn comes. */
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
        // First, because it may fail for want of memory. Then the message waits on.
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

    /** What the other side has not received must be sent again, before all that waits. */
    void repeat() {
        repeating.clear();
        repeating.addAll(unheard);
    }

    boolean isRepeating() {
        return !repeating.isEmpty();
    }

    /** The next one to send again; null if there is none. */
    @Nullable
    Item nextRepeated() {
        Item item = repeating.poll();
        while (item != null && (unheard.isEmpty() || item.number < unheard.element().number)) {
            item = repeating.poll();
        }
        return item;
    }

    /**
     * Takes an acknowledgement of the other side.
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

    /** The other side has answered a request out of order, so that it has finished it before earlier ones. */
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

    /** Forgets what was sent, to begin again at number 1; keeps what waits. */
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

    /** What the other side does not have: the only items with a content. */
    Stream<Item> unheard() {
        return Stream.concat(waiting.stream(), unheard.stream());
    }

    /**
     * Forgets the replies that the other side does not have. It will get failures in place of those that were sent, because
     * it expects their numbers.
     */
    void forget(String why) {
        clear(call -> {});
        List<Item> sent = List.copyOf(unheard);
        unheard.clear();
        repeating.clear();
        sent.forEach(item -> unheard.add(item.withoutContent(why)));
    }

    /** Removes what waits. */
    void clear(Consumer<Call> lost) {
        clear(item -> true, lost);
    }

    /** Removes the runs that wait. */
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

    /** How many messages without a reply were sent that the other side has not received. */
    int unheardCasts() {
        return unheardCasts;
    }

    /** The calls that were sent and that the other side has not received, in order. */
    List<Call> unheardCalls() {
        List<Call> calls = new ArrayList<>();
        for (Item item : unheard) {
            if (item.call != null) {
                calls.add(item.call);
            }
        }
        return calls;
    }

    /** The call that was sent with that number; null if the other side has received it. */
    @Nullable
    Call unheardCall(long number) {
        for (Item item : unheard) {
            if (item.number >= number) {
                return item.number == number ? item.call : null;
            }
        }
        return null;
    }

    /** How many messages wait. */
    int waiting() {
        return waitingMessages;
    }

    long waitingBytes() {
        return waitingBytes;
    }

    /** Whether something was sent that the other side has not received. */
    boolean awaitsReceipt() {
        return !unheard.isEmpty();
    }

    /** Whether there is something that the other side has not received, and that takes more than a number. */
    boolean hasContent() {
        return !waiting.isEmpty()
                || unheard.stream().anyMatch(item -> item.payload().hasRemaining());
    }

    /** Whether there is something that the other side has not received. */
    boolean isUnheard() {
        return !waiting.isEmpty() || awaitsReceipt();
    }

    boolean isIdle() {
        return waiting.isEmpty() && flight.isEmpty();
    }
}
