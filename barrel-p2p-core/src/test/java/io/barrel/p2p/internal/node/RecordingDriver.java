package io.barrel.p2p.internal.node;

import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.internal.protocol.IoEffects;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.plumtree.GossipOutput;
import io.barrel.p2p.internal.protocol.plumtree.MessageId;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.rpc.Delivery;
import io.barrel.p2p.internal.protocol.rpc.ExchangeOutput;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.function.Consumer;

/** Records messages and timers as {@link RecordingEffects} does, and the effects below. Ignores all others. */
interface RecordingDriver extends NodeEffects, MessageEffects, StorageEffects, Consumer<Object> {

    record LeaveCompleted() {}

    record ClockSetBack(long incarnation, long aheadMillis) {}

    static NodeEffects create(Consumer<Object> outputs) {
        Map<Class<?>, Object> delegates =
                Map.of(Consumer.class, outputs, IoEffects.class, new RecordingEffects<>(outputs));
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            Object delegate = delegates.get(method.getDeclaringClass());
            return delegate == null ? null : method.invoke(delegate, arguments);
        };
        Class<?>[] interfaces = {RecordingDriver.class};
        return (NodeEffects) Proxy.newProxyInstance(RecordingDriver.class.getClassLoader(), interfaces, handler);
    }

    @Override
    default MessageEffects messages() {
        return this;
    }

    @Override
    default StorageEffects storage() {
        return this;
    }

    @Override
    default void deliver(Delivery delivery) {
        accept(new ExchangeOutput.Deliver(delivery));
    }

    @Override
    default void deliver(MessageId id, Broadcast broadcast) {
        accept(new GossipOutput.Deliver(id, broadcast));
    }

    @Override
    default void onCommandCompleted(StateCommand command, CommandResult result) {
        accept(new StateOutput.CommandCompleted(command, result));
    }

    @Override
    default void onLeaveCompleted() {
        accept(new LeaveCompleted());
    }

    @Override
    default void onClockSetBack(long incarnation, long aheadMillis) {
        accept(new ClockSetBack(incarnation, aheadMillis));
    }
}
