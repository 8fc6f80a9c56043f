package io.barrel.p2p.schedule;

/** What a reminder was doing when it was cancelled, as far as this node knew. */
public enum Cancelled {
    /** It was waiting. Only if it was due at that very moment, it may still come this once. */
    WAITING,
    /** A handler was at work, and goes on. It does not come again, even if the handler fails. */
    RUNNING,
    /**
     * This node knew none with that name, or it had come for the last time. One that another node has scheduled a
     * moment ago is cancelled all the same.
     */
    NOT_FOUND,

    /** This node is not synchronized, and knew none with that name. If other nodes have one, it is cancelled. */
    UNKNOWN
}
