package io.barrel.p2p.messaging;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which messages of a conversation may be handled now: one in order, plus nested calls out of order, as long
 * as all handlers that began earlier are awaiting replies. Any thread.
 */
final class Turn {

    /**
     * How many messages of one conversation may be handled out of order before a call cycle is suspected.
     */
    private static final int MANY = 16;

    /** The depth of a chain of nested calls beyond which it is considered a cycle. */
    private static final int DEEP = 32;

    private final List<Delivery> beside = new ArrayList<>();
    private @Nullable Delivery inTurn;
    private boolean held;

    /** Begins the next message in order, unless messages are still being handled out of order. */
    synchronized Delivery.Beginning begin(Delivery next) {
        if (next.isBegun()) {
            return Delivery.Beginning.BEGUN_BEFORE;
        }
        if (!next.isOrdered()) {
            next.setBegun(true);
            return Delivery.Beginning.NOW;
        }
        if (!beside.isEmpty()) {
            held = true;
            return Delivery.Beginning.NOT_YET;
        }
        next.setBegun(true);
        inTurn = next;
        return Delivery.Beginning.NOW;
    }

    /**
     * Whether the next message of a batch may be handled. It may not while messages are handled out of order;
     * {@link #begin} then says when the batch resumes.
     */
    synchronized boolean goesOn(Delivery run) {
        // The message before it has ended.
        run.forgetCurrent();
        if (beside.isEmpty()) {
            return true;
        }
        held = true;
        pause(run);
        return false;
    }

    /** The rest of a batch waits until {@link #begin} is called again. */
    synchronized void pause(Delivery run) {
        run.forgetCurrent();
        inTurn = null;
        run.setBegun(false);
    }

    /** Begins a message that other handlers wait for. On the loop, which knows which handlers wait. */
    synchronized boolean beginBeside(Delivery next) {
        boolean blocked = inTurn != null || !beside.isEmpty();
        if (!blocked
                || next.isBegun()
                || (inTurn != null && !inTurn.waits())
                || !beside.stream().allMatch(Delivery::waits)) {
            return false;
        }
        next.setBegun(true);
        beside.add(next);
        return true;
    }

    /** A message that no handler will get. */
    synchronized boolean giveUp(Delivery next) {
        boolean first = !next.isBegun();
        next.setBegun(true);
        return first;
    }

    /** A handler has returned. True if messages in order had to wait for it and continue now. */
    synchronized boolean end(Delivery ended) {
        if (ended == inTurn) {
            inTurn = null;
            return false;
        }
        beside.remove(ended);
        boolean goOn = held && beside.isEmpty();
        held = held && !goOn;
        return goOn;
    }

    /** Whether handlers seem to call each other in an endless cycle. */
    synchronized boolean isEndless(Delivery next) {
        return next.depth() > DEEP && beside.size() > MANY;
    }
}
