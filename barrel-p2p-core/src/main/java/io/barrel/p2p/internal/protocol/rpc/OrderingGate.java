package io.barrel.p2p.internal.protocol.rpc;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which messages of a conversation may be handled now: one in order, plus nested calls out of order, as long as
 * all handlers that began earlier are awaiting replies. The loop and the threads of handlers call it; its monitor
 * guards its state.
 */
final class OrderingGate {

    /**
     * How many messages of one conversation may be handled out of order before a call cycle is suspected.
     */
    private static final int MAX_OUT_OF_ORDER = 16;

    /** The depth of a chain of nested calls beyond which it is considered a cycle. */
    private static final int MAX_CALL_DEPTH = 32;

    private final List<Delivery> outOfOrder = new ArrayList<>();
    private @Nullable Delivery current;
    private boolean orderedBlocked;

    /** Begins the next message in order, unless messages are still being handled out of order. */
    synchronized Delivery.BeginResult begin(Delivery next) {
        if (next.isStarted()) {
            return Delivery.BeginResult.ALREADY_BEGUN;
        }
        if (!next.isOrdered()) {
            next.setStarted(true);
            return Delivery.BeginResult.NOW;
        }
        if (!outOfOrder.isEmpty()) {
            orderedBlocked = true;
            return Delivery.BeginResult.NOT_YET;
        }
        next.setStarted(true);
        current = next;
        return Delivery.BeginResult.NOW;
    }

    /**
     * Whether the next message of a batch may be handled. It may not while messages are handled out of order;
     * {@link #begin} then says when the batch resumes.
     */
    synchronized boolean canContinue(Delivery batch) {
        // The previous message of the batch has ended.
        batch.clearCurrent();
        if (outOfOrder.isEmpty()) {
            return true;
        }
        orderedBlocked = true;
        pause(batch);
        return false;
    }

    /** The rest of a batch waits until {@link #begin} is called again. */
    synchronized void pause(Delivery batch) {
        batch.clearCurrent();
        current = null;
        batch.setStarted(false);
    }

    /** Begins a message that other handlers wait for. On the loop, which knows which handlers wait. */
    synchronized boolean beginOutOfOrder(Delivery next) {
        boolean blocked = current != null || !outOfOrder.isEmpty();
        if (!blocked
                || next.isStarted()
                || (current != null && !current.isAwaitingReply())
                || !outOfOrder.stream().allMatch(Delivery::isAwaitingReply)) {
            return false;
        }
        next.setStarted(true);
        outOfOrder.add(next);
        return true;
    }

    /** A message that no handler will get. */
    synchronized boolean abandon(Delivery next) {
        boolean first = !next.isStarted();
        next.setStarted(true);
        return first;
    }

    /** A handler has returned. True if messages in order had to wait for it and continue now. */
    synchronized boolean end(Delivery ended) {
        if (ended == current) {
            current = null;
            return false;
        }
        outOfOrder.remove(ended);
        boolean resume = orderedBlocked && outOfOrder.isEmpty();
        orderedBlocked = orderedBlocked && !resume;
        return resume;
    }

    /** Whether handlers seem to call each other in an endless cycle. */
    synchronized boolean isCallCycle(Delivery next) {
        return next.depth() > MAX_CALL_DEPTH && outOfOrder.size() > MAX_OUT_OF_ORDER;
    }
}
