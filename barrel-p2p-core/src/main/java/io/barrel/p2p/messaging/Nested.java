package io.barrel.p2p.messaging;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The nested calls of a conversation: messages whose replies handlers wait for. They overtake earlier messages whose
 * handlers are awaiting replies themselves. Otherwise nodes that call each other would deadlock.
 */
final class Nested {

    private final Turn turn;

    /** Messages that may be handled as soon as all handlers wait. Some may have begun in order since. */
    private final Deque<Delivery> ready = new ArrayDeque<>();

    Nested(Turn turn) {
        this.turn = turn;
    }

    /**
     * Adds a message that a handler sent.
     *
     * @param before the message that this handler sent before, if that is not finished; else null
     */
    void add(Delivery delivery, @Nullable Delivery before) {
        delivery.follow(before);
        if (delivery.message().wantsReply()) {
            // A handler waits for it, and therefore for those before it.
            for (Delivery next = delivery; next != null && !next.isAwaited(); next = next.before()) {
                next.await();
                if (next.before() == null) {
                    ready.add(next);
                }
            }
        }
    }

    /** A handler has finished a message. */
    void taken(Delivery delivery) {
        Delivery next = delivery.leave();
        if (next != null && next.isAwaited()) {
            ready.add(next);
        }
    }

    boolean isEmpty() {
        return ready.isEmpty();
    }

    /** Begins the next message that may be handled out of order now, and returns it; null if there is none. */
    @Nullable
    Delivery next() {
        while (!ready.isEmpty() && ready.element().isBegun()) {
            ready.remove();
        }
        return !ready.isEmpty() && turn.beginBeside(ready.element()) ? ready.remove() : null;
    }
}
