package io.barrel.p2p.internal.protocol.replica;

/** A timer of a replica, as a value. */
public sealed interface ReplicaTimer {

    /** Time to sync with a random neighbour. */
    record AntiEntropy() implements ReplicaTimer {}

    /** Time to propagate changes that came by anti-entropy: to sync with all neighbours. */
    record Propagate() implements ReplicaTimer {}

    /** Time to check whether the peer of a sync session still responds. */
    record SessionTimeout() implements ReplicaTimer {}

    /** Time to merge the entries that a sync session has fetched: its next request has been sent. */
    record Merge() implements ReplicaTimer {}

    /** Time to remove what has expired. */
    record Sweep() implements ReplicaTimer {}

    /** Time to write the next entries to a disk that has lost them. */
    record Rewrite() implements ReplicaTimer {}

    /** Time to check whether a durable replica is synchronized, and to record that the node runs. */
    record Synchronize() implements ReplicaTimer {}

    /** Time to reconcile a durable replica with the shared store. */
    record Reconcile() implements ReplicaTimer {}
}
