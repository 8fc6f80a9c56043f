package io.barrel.p2p.internal.protocol;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The messages and timers of a state machine. The driver of a node implements them with sockets and a clock, the
 * simulator with virtual time. A machine calls this while it handles an input, so no method may block or call the
 * machine.
 *
 * @param <M> the messages of the machine
 * @param <T> its timers
 */
public interface IoEffects<M, T> {

    /** Sends a message on the control stream of the link to a node; dropped if there is no link. */
    void send(NodeId to, M message);

    /** Sends a message on a data lane of the link to a node; dropped if there is no link. */
    void send(NodeId to, int lane, M message);

    /** Links to a peer. Success, also if there is a link already, or failure comes as a later input. */
    void connect(Peer peer);

    /** Fires a timer after a delay, replacing the same timer if it is set. */
    void schedule(T timer, long delayMillis);

    /** Cancels a timer, if it is set. */
    void cancel(T timer);

    /** These effects for a nested machine, whose outputs go to its owner instead. */
    default <N extends M, U extends T, P> Effects<N, U, P> nested(Consumer<P> owner) {
        return nested((to, message) -> message, timer -> timer, owner);
    }

    /** As {@link #nested(Consumer)}, for a machine whose messages or timers need an envelope. */
    default <N, U, P> Effects<N, U, P> nested(
            BiFunction<NodeId, N, M> messages, Function<U, T> timers, Consumer<P> owner) {
        return new NestedEffects<>(this, messages, timers, owner);
    }
}
