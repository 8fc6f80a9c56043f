package io.barrel.p2p.benchmarks.limits;

/** What happens to a cluster, in this order, so that it never has more than three nodes. */
enum Event {
    /** Three nodes start, and the first fills the cluster. */
    START,
    /** The node with the most work shuts down gracefully. */
    LEAVE,
    /** A new node starts with an empty disk. */
    JOIN,
    /** The node with the most work gets SIGKILL. */
    KILL,
    /** Nothing happens until every job has had another tick. Only for {@link Kind#JOBS}. */
    TICKS
}
