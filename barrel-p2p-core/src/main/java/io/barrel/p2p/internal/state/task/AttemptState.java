package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * State of the current or next attempt.
 *
 * @param assignee the node that is to begin it; null for the holder of the seat
 * @param assignedFor from when on the assignee may begin it, in milliseconds since 1970
 * @param timeoutMillis after how long its node interrupts it; 0 for never
 * @param interrupt whether an operator has asked for that
 * @param refusedBy the nodes that have passed it on, because they could not read the payload
 */
public record AttemptState(
        @Nullable NodeId assignee, long assignedFor, long timeoutMillis, boolean interrupt, List<NodeId> refusedBy) {

    public static final AttemptState NONE = new AttemptState(null, 0, 0, false, List.of());

    /** How often an attempt is passed on, which bounds the size of the entry. */
    static final int MAX_REFUSALS = 100;

    static AttemptState assigned(NodeId assignee, long from, List<NodeId> refusedBy) {
        return new AttemptState(assignee, from, 0, false, refusedBy);
    }

    AttemptState running(long newTimeoutMillis) {
        return new AttemptState(null, 0, newTimeoutMillis, false, refusedBy);
    }

    AttemptState interrupted() {
        return new AttemptState(assignee, assignedFor, timeoutMillis, true, refusedBy);
    }
}
