package io.barrel.p2p.internal.protocol.rpc;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The nested calls of a conversation: messages whose replies handlers wait for. They overtake earlier messages whose
 * handlers are awaiting replies themselves. Otherwise nodes that call each other would deadlock.
 */
final class NestedCallQueue {

    private final OrderingGate ordering;

    /** Messages that may be handled as soon as all handlers wait. Some may have begun in order since. */
    private final Deque<Delivery> ready = new ArrayDeque<>();

    NestedCallQueue(OrderingGate ordering) {
        this.ordering = ordering;
    }

    /**
     * Adds a message that a handler sent.
     *
     * @param predecessor the message that this handler sent before, if that is not finished; else null
     */
    void add(Delivery delivery, @Nullable Delivery predecessor) {
        delivery.runAfter(predecessor);
        if (delivery.message().wantsReply()) {
            // A handler waits for this message, and therefore for its predecessors.
            for (Delivery next = delivery; next != null && !next.isAwaited(); next = next.predecessor()) {
                next.markAwaited();
                if (next.predecessor() == null) {
                    ready.add(next);
                }
            }
        }
    }

    /** A handler has finished a message. */
    void onConsumed(Delivery delivery) {
        Delivery next = delivery.unlinkSuccessor();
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
        while (!ready.isEmpty() && ready.element().isStarted()) {
            ready.remove();
        }
        return !ready.isEmpty() && ordering.beginOutOfOrder(ready.element()) ? ready.remove() : null;
    }
}
