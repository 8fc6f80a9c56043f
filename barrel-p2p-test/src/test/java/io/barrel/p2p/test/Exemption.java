package io.barrel.p2p.test;

/**
 * The cases in which a {@link Deployment} may fall short of a guarantee (benchmarks/evidence/store.md, Deployments).
 */
enum Exemption {
    /** Every disk that had a change was destroyed or has set it aside, and no hand-over was possible or reported. */
    LAST_COPY_GONE,
    /** A node whose downtime or pause of over an hour began before the horizon, or its copy, has set an entry aside. */
    SET_ASIDE,
    /** A removed entry came back from a node that ran apart from those with the tombstone. */
    RAN_APART,
    /** It came back from a node that returned beside a new node, or beside one that was as outdated. */
    UNINFORMED_PEER,
    /** It came back from a node that was down for an hour at most. */
    SHORT_DOWNTIME,
    /** It came back from a copy of another lineage. */
    OTHER_LINEAGE,
    /** It came back from the node that wrote it, to which no peer had confirmed it. */
    UNCONFIRMED_WRITE,
    /** It came back for one of these reasons before the end of the retention, and a node reported an early drop. */
    DROPPED_EARLY,
    /** A wrong clock, within the tolerance or with nobody to contradict it, decided the order of two changes. */
    ORDER_BY_CLOCK,
    /** By such a clock, a reminder fired early, or a value expired early or late. */
    DUE_BY_CLOCK
}
