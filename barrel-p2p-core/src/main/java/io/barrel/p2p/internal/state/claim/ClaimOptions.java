package io.barrel.p2p.internal.state.claim;

/**
 * How a node takes part in a group.
 *
 * @param seats how many the group has, 1 to {@link #MAX_SEATS}; the same on all nodes
 * @param placement who gets a free seat
 * @param moves whether a holder releases a seat when the placement gives it to another node
 * @param priority with {@link Placement#FIRST}, the candidate with the highest priority gets a free seat
 * @param preempt whether a holder with a lower priority gives way to this node
 * @param minimumCandidates this node holds a seat only while the group has at least this many participants that are not
 *     suspected
 * @param releaseMillis how long the application may take to finish with a seat that moves; with 0, it is not asked
 * @param exclusive whether this node does the work only under a lease
 */
public record ClaimOptions(
        int seats,
        Placement placement,
        boolean moves,
        int priority,
        boolean preempt,
        int minimumCandidates,
        long releaseMillis,
        boolean exclusive) {

    /** The largest number of seats in a group. */
    public static final int MAX_SEATS = 1_024;

    /** As {@code releaseMillis}: a moving seat stays until the application releases it, or the move is cancelled. */
    public static final long UNLIMITED = Long.MAX_VALUE / 2;

    /** Decides which node gets a free seat. */
    public enum Placement {
        /** The candidate with the highest priority; among equals, the one that has taken part for longest. */
        FIRST,
        /**
         * A candidate chosen by a hash of the group, the seat and its own name. This spreads the seats, and moves few
         * of them when nodes come or go.
         */
        SPREAD
    }

    /** Whether a seat is held only after {@link ClaimCommand.Leased}. The lease of a job is apart from its seat. */
    boolean awaitsLease() {
        return exclusive && placement == Placement.FIRST;
    }

    /** Checks the number of seats. */
    public ClaimOptions {
        if (seats < 1 || seats > MAX_SEATS) {
            throw new IllegalArgumentException("A group must have 1 to " + MAX_SEATS + " seats, not " + seats);
        }
    }
}
