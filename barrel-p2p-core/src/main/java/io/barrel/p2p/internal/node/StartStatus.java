package io.barrel.p2p.internal.node;

import org.jspecify.annotations.Nullable;

/**
 * How far a node is with the {@link StartRule}.
 *
 * @param awaited what it waits for; null if nothing, or if a neighbour is in service
 * @param hasPassed whether it is synchronized and waits for nobody. A ready pod may still undo that
 * @param isInService whether it has passed for good, so that it ends the waits of other nodes
 * @param isForced whether it starts even if its seed nodes refuse it
 * @param expectsDials whether its last run had members, and none has come yet
 * @param expectsJoin whether it waits for members that only a call of {@code Membership.join} can find
 */
public record StartStatus(
        @Nullable StartWait awaited,
        boolean hasPassed,
        boolean isInService,
        boolean isForced,
        boolean expectsDials,
        boolean expectsJoin) {

    /** The status of a node that is stopped, or has just started. */
    public static final StartStatus STARTING = new StartStatus(null, false, false, false, false, false);

    /** Whether the node still searches or listens for running members, or some have dialled it in vain. */
    public boolean mayMissRunningMembers() {
        return !hasPassed
                && (awaited == null
                        || awaited.reason() == StartWait.Reason.SEARCHING
                        || awaited.reason() == StartWait.Reason.FAILED_DIALS);
    }
}
