package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.protocol.ProtocolTimer;

/** Timers of an {@link Exchange}. */
public enum ExchangeTimer implements ProtocolTimer {
    /** Time to fail the calls that have timed out. */
    DEADLINES,
    /** Time to acknowledge what was received, if no other frame has done so. */
    ACKNOWLEDGE,
    /**
     * Time to acknowledge, at the end of the current loop iteration, the frames whose acknowledgement the peer waits
     * for.
     */
    ACKNOWLEDGE_NOW,
    /** Time to see whether there is memory for messages that were dropped. */
    MEMORY,
    /** Time to remove conversations that ended long ago. */
    SWEEP,
    /** Time to end the conversations of nodes that could not be reached for some time. */
    UNREACHABLE
}
