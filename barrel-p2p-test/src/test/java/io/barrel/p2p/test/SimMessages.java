package io.barrel.p2p.test;

import io.barrel.p2p.internal.node.MessageEffects;
import io.barrel.p2p.internal.protocol.rpc.Delivery;
import io.barrel.p2p.internal.protocol.rpc.ExchangeInput;
import io.barrel.p2p.internal.protocol.rpc.ExchangeOutput;
import io.barrel.p2p.internal.protocol.rpc.OutboundCall;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessagingFailure;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The application of a simulated node: it sends messages, and has a handler for every address except one. It replies
 * with the payload it gets.
 */
record SimMessages(SimNetwork network, SimNode node) implements MessageEffects {

    /** An address without a handler. */
    static final String UNHANDLED = "unhandled";

    /** How long a handler takes, in milliseconds. */
    private static final long HANDLER_MILLIS = 1;

    /** Receives the results of messages. */
    interface Listener {

        /** A handler got a message. */
        default void handled(int node, Message message) {}

        /**
         * A message arrived, or its reply did, or it failed.
         *
         * @param failure null if it has not failed
         */
        default void ended(
                int node, OutboundCall call, @Nullable ByteBuffer reply, @Nullable MessagingFailure failure) {}
    }

    /** The node sends a message. */
    void send(OutboundCall call) {
        int incarnation = node.incarnation();
        network.dispatch(node, () -> {
            if (node.isUp(incarnation)) {
                network.input(node, new ExchangeInput.Submit(call));
            }
        });
    }

    @Override
    public void onCompleted(OutboundCall call, ByteBuffer reply) {
        network.messageListener().ended(node.index(), call, reply, null);
    }

    @Override
    public void onCallFailed(ExchangeOutput.CallFailed failed) {
        network.messageListener().ended(node.index(), failed.call(), null, failed.failure());
    }

    @Override
    public void onDropped(Delivery delivery, MessagingFailure failure) {
        // Simulated nodes report no problems.
    }

    @Override
    public void deliverOutOfOrder(Delivery delivery, boolean first) {
        throw new IllegalStateException("simulated handlers send no messages");
    }

    @Override
    public void refuse(ExchangeOutput.Refuse refusal) {
        throw new IllegalStateException("simulated handlers send no messages");
    }

    @Override
    public void splitBatch(OutboundCall batch, ByteBuffer payload) {
        throw new IllegalStateException("simulated applications send no batches");
    }

    /** Each handler takes the same time, so the messages of one conversation are handled in order. */
    @Override
    public void deliver(Delivery delivery) {
        network.after(HANDLER_MILLIS, node, () -> {
            if (delivery.begin() == Delivery.BeginResult.NOW) {
                handle(delivery);
            }
        });
    }

    private void handle(Delivery delivery) {
        Message message = delivery.message();
        if (!delivery.isCancelled()) {
            network.messageListener().handled(node.index(), message);
            if (message.wantsReply()) {
                network.input(
                        node,
                        new ExchangeInput.Replied(delivery, message.payload().duplicate()));
            }
        }
        delivery.end();
        network.input(node, new ExchangeInput.HandlerReturned(delivery, null));
    }
}
