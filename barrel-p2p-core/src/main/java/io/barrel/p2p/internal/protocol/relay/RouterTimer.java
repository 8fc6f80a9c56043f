package io.barrel.p2p.internal.protocol.relay;

/** Timers of a {@link Router}; each is set once at most. */
public enum RouterTimer implements RelayTimer {
    /** Time to fail the searches that got no reply. */
    EXPIRE,
    /** Time to remove old routes. */
    SWEEP
}
