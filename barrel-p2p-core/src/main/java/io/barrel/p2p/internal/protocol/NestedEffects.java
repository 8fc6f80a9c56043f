package io.barrel.p2p.internal.protocol;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** The effects of a machine inside another: see {@link IoEffects#nested}. */
record NestedEffects<M, T, N, U, P>(
        IoEffects<M, T> outer, BiFunction<NodeId, N, M> messages, Function<U, T> timers, Consumer<P> owner)
        implements Effects<N, U, P> {

    @Override
    public void send(NodeId to, N message) {
        outer.send(to, messages.apply(to, message));
    }

    @Override
    public void send(NodeId to, int lane, N message) {
        outer.send(to, lane, messages.apply(to, message));
    }

    @Override
    public void connect(Peer peer) {
        outer.connect(peer);
    }

    @Override
    public void schedule(U timer, long delayMillis) {
        outer.schedule(timers.apply(timer), delayMillis);
    }

    @Override
    public void cancel(U timer) {
        outer.cancel(timers.apply(timer));
    }

    @Override
    public void emit(P output) {
        owner.accept(output);
    }
}
