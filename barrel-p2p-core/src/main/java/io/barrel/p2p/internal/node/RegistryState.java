package io.barrel.p2p.internal.node;

/** What the registry shows about nodes that are no members. If several constants apply, the last one counts. */
public enum RegistryState {
    /** The node has no registry. */
    NO_REGISTRY,

    NONE,

    /** The registry lists a node that is no member and may be running. */
    LISTED_NODE,

    /**
     * A member answers, but the two nodes cannot verify that they share a database, and this node cannot serve from the
     * tables.
     */
    DATABASE_UNAVAILABLE,

    /** A member answers but cannot use its database, while this node can. */
    MEMBER_WITHOUT_DATABASE,

    /** The registry is that of a cluster with another cookie. */
    EXCLUDED;

    /** Whether a node answers, and does not admit this one. */
    boolean isRefusal() {
        return this == DATABASE_UNAVAILABLE || this == MEMBER_WITHOUT_DATABASE || this == EXCLUDED;
    }
}
