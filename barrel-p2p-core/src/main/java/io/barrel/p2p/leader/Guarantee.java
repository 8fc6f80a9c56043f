package io.barrel.p2p.leader;

/** How strictly an election, a job or a lock has only one holder. */
public enum Guarantee {
    /**
     * One leader, as long as there is no network partition and no long GC pause. Without a database, each side of a
     * network partition may have a leader (split-brain). With one, and after a pause, there may be two for a moment. If
     * two leaders must never act at the same time, the resource has to check the {@linkplain Leadership#fence() fencing
     * token}.
     */
    BEST_EFFORT,
    /**
     * Never two holders at once: the candidate that the cluster has chosen also needs a lease from a
     * {@link LeaseArbiter}, such as the application's database. Without the arbiter there is no holder.
     * {@link Leadership#isHeld} is never true on two nodes at once, but a statement that was already sent still needs
     * the {@linkplain Leadership#fence() fencing token}. All nodes that take part must ask for this guarantee.
     */
    EXCLUSIVE
}
