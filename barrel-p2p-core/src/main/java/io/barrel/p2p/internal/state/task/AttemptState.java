package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * State of the current or next attempt.
 *
 * @param assignee the node that is to begin it; null for the holder of the seat
 * @param assignedFor from when on the assignee may begin it, in milliseconds since 1970
 * @param timeoutMillis after how long its node interrupts it; 0 for never
 * @param interrupt whether an operator has asked for that
 */
public record AttemptState(@Nullable NodeId assignee, long assignedFor, long timeoutMillis, boolean interrupt) {

    public static final AttemptState NONE = new AttemptState(null, 0, 0, false);

    static AttemptState assigned(NodeId assignee, long from) {
        return new AttemptState(assignee, from, 0, false);
    }

    static AttemptState running(long timeoutMillis) {
        return new AttemptState(null, 0, timeoutMillis, false);
    }

    AttemptState interrupted() {
        return new AttemptState(assignee, assignedFor, timeoutMillis, true);
    }
}
