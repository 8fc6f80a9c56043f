package io.barrel.p2p.internal.node;

/**
 * Whether a starting node is accepted by its cluster. The node's readiness, its use of the store, its registration and
 * its synchronization all depend on this status.
 */
public enum JoinStatus {
    /** The node's contacts may still refuse it. Its writes to the database wait, and so does its readiness. */
    SEARCHING,

    /** The stored data belongs to another cookie, and a member may be about to accept the node. All writes wait. */
    AWAITING_OWNER,
    /** The stored data belongs to another cookie, and no member has accepted the node. All writes fail. */
    FOREIGN_DATA,

    /** Nobody refuses the node: it has no contact, no contact answers, or a neighbour is sending it the data. */
    UNOPPOSED,

    /** A member would admit the node if both could use their database. The node keeps its registration, and waits. */
    AWAITING_DATABASE,

    /** The node's contacts refuse it. Its writes to the database fail, its registration is withdrawn, and it waits. */
    REFUSED,

    /**
     * Members that cannot use their database still answer. The node serves from the tables, without a link to these
     * members.
     */
    UNVERIFIED,

    /** A later start of the node is the member. This can follow any status, and only readiness depends on it. */
    DISPLACED,

    /** The node has been synchronized. From then on, refusals change nothing. */
    ACCEPTED;

    /** Whether it is still undecided if the cluster refuses the node. */
    public boolean isPending() {
        return this == SEARCHING || this == AWAITING_OWNER;
    }

    /** Whether the node must neither serve nor rely on its own data, however long its peers stay silent. */
    public boolean isBlocked() {
        return this == AWAITING_DATABASE || mustNotWrite() || this == DISPLACED;
    }

    /** Whether the tables may be those of another cluster, so that the node's writes to them fail. */
    public boolean mustNotWrite() {
        return this == REFUSED || this == FOREIGN_DATA;
    }
}
