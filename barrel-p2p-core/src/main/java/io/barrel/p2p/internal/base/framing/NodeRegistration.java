package io.barrel.p2p.internal.base.framing;

/**
 * What a node tells a peer of its row in a database.
 *
 * @param storeId that of its tables; 0 if it knows none
 * @param startedAt identifies its process, as its row does; microseconds since 1970
 * @param written whether the row is in the table, as far as it knows
 * @param moved whether an operator has declared that its database replaces another
 * @param peerStartedAt what its table has for the name of the peer; 0 if nothing
 */
public record NodeRegistration(long storeId, long startedAt, boolean written, boolean moved, long peerStartedAt) {

    /** Whether the two nodes belong together only if each finds the other in its table. Both get the same answer. */
    public boolean mustShareTableWith(NodeRegistration peer) {
        if (peer.startedAt > startedAt) {
            return peer.mustShareTableWith(this);
        }
        // The older node may list a former process of the newcomer, which has since been given another database.
        return !moved
                && ((storeId != 0 && storeId == peer.storeId) || peerStartedAt != 0 || peer.peerStartedAt == startedAt);
    }
}
