package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.protocol.Effects;

/**
 * A part of a node that every node holds a copy of, such as the services. A state machine without thread, clock or
 * socket: it acts through the {@link Effects} given at construction, which must not call
 * {@link #handle}. Its replica and its topic have its name.
 */
public interface ReplicatedState {

    /** Its name on the wire, which includes {@link io.barrel.p2p.gossip.Gossip#RESERVED_PREFIX}. */
    String name();

    /**
     * Handles an event, or ignores it if it does not concern this state.
     *
     * @param now the time, in milliseconds of a clock that never goes back
     */
    void handle(StateInput input, long now);
}
