package io.barrel.p2p.relay;

/** Timers of a {@link Router}; each is set once at most. */
public enum RouterTimer implements RelayTimer {
    /** Time to give up searches that got no answer. */
    EXPIRE,
    /** Time to remove old routes. */
    SWEEP
}
