package io.barrel.p2p.internal.node;

/** Whether its cluster accepts a starting node. Readiness, store, registration and synchronization follow it. */
public enum JoinStatus {
    /** Its contacts may still refuse it. Writes to the database wait, and so does the readiness. */
    SEARCHING,

    /**
     * As {@link #SEARCHING}, and it does not read the store either: the tables may be those of another application,
     * whose nodes have not answered yet.
     */
    AWAITING_OWNER,

    /** Nobody refuses it: there is no contact, none answers, or a neighbour sends its data. */
    UNOPPOSED,

    /** A member would admit it if both could use their database. It keeps its registration, and waits. */
    AWAITING_DATABASE,

    /** Its contacts refuse it. Writes to the database fail, its registration is withdrawn, and it waits. */
    REFUSED,

    /** Members that cannot use their database still answer. It serves from the tables, without a link to them. */
    UNVERIFIED,

    /** It has been synchronized. From now on, refusals change nothing. */
    ACCEPTED;

    /** Whether it is still open if the node is refused. */
    public boolean isPending() {
        return this == SEARCHING || this == AWAITING_OWNER;
    }

    /** Whether the node must neither serve nor rely on its own data, however long its peers stay silent. */
    public boolean isBlocked() {
        return this == AWAITING_DATABASE || this == REFUSED;
    }
}
