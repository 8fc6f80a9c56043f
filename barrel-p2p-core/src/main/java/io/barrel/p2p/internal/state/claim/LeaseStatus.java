package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.scope.Scope;

/**
 * What a node tells the others about the lease of its scope. It is replicated as a claim that takes no seat.
 *
 * @param confirmed whether it has a confirmation that it has not returned
 * @param working whether it may hold seats
 * @param holder whether it holds the lease
 * @param confirmsMillis for how long a holder confirms the nodes that receive this; 0 revokes its confirmations
 * @param contested whether the holder knows of a node that waits for the lease
 * @param intact whether the holder has lost no member that may be on another side
 * @param sideSize how many nodes the side of the holder has
 */
record LeaseStatus(
        Scope scope,
        boolean confirmed,
        boolean working,
        boolean holder,
        long confirmsMillis,
        boolean contested,
        boolean intact,
        int sideSize) {

    /** The subject of its entry. */
    static final String SUBJECT = "lease:";
}
