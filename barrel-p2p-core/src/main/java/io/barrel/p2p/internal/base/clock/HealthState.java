package io.barrel.p2p.internal.base.clock;

/** Where a node stands in its recovery from pauses. ARCHITECTURE.md has the table of these states. */
public enum HealthState {
    /** The node has not paused, or has recovered. */
    HEALTHY,

    /** The node has paused. It keeps its seats, and pings its neighbours. */
    DEGRADED,

    /** Its unacknowledged pauses are too long. It cannot rely on its seats, and the loop is yet to give them up. */
    OVERDUE,

    /** Others may have taken over. The node has given up its seats, and catches up. */
    POSSIBLY_REPLACED,

    /** The node has waited for a member in vain. It goes on, and ignores pauses until it has a neighbour. */
    TIMED_OUT;

    boolean mayBeReplaced() {
        return this == OVERDUE || this == POSSIBLY_REPLACED;
    }
}
