package io.barrel.p2p.messaging;

import io.barrel.p2p.machine.ProtocolTimer;

/** Timers of an {@link Exchange}. */
public enum ExchangeTimer implements ProtocolTimer {
    /** Time to look for calls whose time is up. */
    DEADLINES,
    /** Time to acknowledge what was received, if no other frame has done so. */
    ACKNOWLEDGE,
    /** The same, at the end of the current turn of the loop, for frames that the other side waits for. */
    ACKNOWLEDGE_NOW,
    /** Time to see whether there is memory for messages that were dropped. */
    MEMORY,
    /** Time to remove conversations that ended long ago. */
    SWEEP,
    /** Time to end the conversations of nodes that could not be reached for some time. */
    GONE
}
