package io.barrel.p2p.schedule;

/** What a reminder was doing when it was cancelled, as far as this node knew. */
public enum Cancelled {
    /**
     * It was waiting. It may still fire once if it was due at that very moment, or becomes due before the transaction
     * that has cancelled it commits.
     */
    WAITING,
    /** A handler was running, and continues. The reminder does not fire again, even if the handler fails. */
    RUNNING,
    /**
     * This node knew none with that name, or it had fired for the last time. One that another node has scheduled a
     * moment ago is still cancelled.
     */
    NOT_FOUND,

    /** This node is not synchronized, and knew none with that name. If other nodes have one, it is cancelled. */
    UNKNOWN
}
