package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.Fence;

/**
 * A seat that this node claims.
 *
 * @param state what the application knows about it
 * @param due when the state ends, by the clock of the loop; not used with {@link State#HELD}
 */
record LocalSeat(Fence fence, State state, long due) {

    enum State {
        /** Claimed, but others may have claimed it at the same time. The application is not notified yet. */
        SETTLING,
        /** Settled, but without its lease. Other nodes still see it as wanted, so none names this node as holder. */
        CHOSEN,
        /** The application has been notified that this node holds it. */
        HELD,
        /** The application has been requested to release it, because another node gets it. */
        RELEASING
    }

    boolean is(State other) {
        return state == other;
    }

    /** Whether it is claimed, but not held yet. */
    boolean isWanted() {
        return state == State.SETTLING || state == State.CHOSEN;
    }
}
