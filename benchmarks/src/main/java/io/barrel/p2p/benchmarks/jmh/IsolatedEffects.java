package io.barrel.p2p.benchmarks.jmh;

import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.function.Consumer;

/** The effects of a machine without links and without time: only what it emits is passed on. */
record IsolatedEffects<M, T, O>(Consumer<O> outputs) implements Effects<M, T, O> {

    @Override
    public void send(NodeId to, M message) {}

    @Override
    public void send(NodeId to, int lane, M message) {}

    @Override
    public void connect(Peer peer) {}

    @Override
    public void schedule(T timer, long delayMillis) {}

    @Override
    public void cancel(T timer) {}

    @Override
    public void emit(O output) {
        outputs.accept(output);
    }
}
