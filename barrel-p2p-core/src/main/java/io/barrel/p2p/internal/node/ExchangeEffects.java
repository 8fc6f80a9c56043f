package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.ProtocolOutput;
import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.internal.protocol.rpc.ExchangeInput;
import io.barrel.p2p.internal.protocol.rpc.ExchangeOutput;
import io.barrel.p2p.internal.protocol.rpc.ExchangeTimer;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.function.Consumer;

/** The effects of the exchange: what it sends to this node loops back, and a call that ends frees its place in {@link RelayedCastLimiter}. */
final class ExchangeEffects implements Effects<MessageFrame, ExchangeTimer, ExchangeOutput> {

    private final NodeId self;
    private final Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> node;
    private final RelayedCastLimiter casts;
    private final Consumer<NodeId> connector;
    private final Consumer<ExchangeInput> loopback;

    /**
     * Adds to the effects of a node.
     *
     * @param connector links to a member, directly or over others
     * @param loopback passes an input to the exchange, after that has returned
     */
    ExchangeEffects(
            NodeId self,
            Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> node,
            RelayedCastLimiter casts,
            Consumer<NodeId> connector,
            Consumer<ExchangeInput> loopback) {
        this.self = self;
        this.node = node;
        this.casts = casts;
        this.connector = connector;
        this.loopback = loopback;
    }

    @Override
    public void send(NodeId to, MessageFrame frame) {
        node.send(to, frame);
    }

    @Override
    public void send(NodeId to, int lane, MessageFrame frame) {
        if (to.equals(self)) {
            loopback.accept(new ExchangeInput.Received(self, frame.onHeap()));
        } else {
            node.send(to, lane, frame);
        }
    }

    @Override
    public void connect(Peer peer) {
        node.connect(peer);
    }

    @Override
    public void schedule(ExchangeTimer timer, long delayMillis) {
        node.schedule(timer, delayMillis);
    }

    @Override
    public void cancel(ExchangeTimer timer) {
        node.cancel(timer);
    }

    @Override
    public void emit(ExchangeOutput output) {
        if (output instanceof ExchangeOutput.Completed completed) {
            casts.release(completed.call());
            node.emit(output);
        } else if (output instanceof ExchangeOutput.CallFailed failed) {
            casts.release(failed.call());
            node.emit(output);
        } else if (output instanceof ExchangeOutput.LinkNeeded needed) {
            connector.accept(needed.peer());
        } else if (output instanceof ExchangeOutput.Violated violated) {
            node.emit(new NodeOutput.Violated(violated.peer(), violated.detail()));
        } else {
            node.emit(output);
        }
    }
}
