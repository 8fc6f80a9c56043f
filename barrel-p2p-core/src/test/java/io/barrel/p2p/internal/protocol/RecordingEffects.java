package io.barrel.p2p.internal.protocol;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.function.Consumer;

/** Turns each effect of a machine into a value, and passes it on in order with what the machine emits. */
public record RecordingEffects<M, T, O>(Consumer<Object> recorded) implements Effects<M, T, O> {

    /** A message was sent, on a data lane or on {@link #CONTROL}. */
    public record Send(NodeId to, int lane, Object message) {

        /** In place of a lane: the control stream. */
        public static final int CONTROL = -1;

        public Send(NodeId to, Object message) {
            this(to, CONTROL, message);
        }

        public <M> M message(Class<M> type) {
            return type.cast(message);
        }
    }

    /** A link was asked for. */
    public record Connect(Peer peer) {}

    /** A timer was set. */
    public record Schedule(Object timer, long delayMillis) {

        public <T> T timer(Class<T> type) {
            return type.cast(timer);
        }
    }

    /** A timer was cancelled. */
    public record Cancel(Object timer) {}

    @Override
    public void send(NodeId to, M message) {
        recorded.accept(new Send(to, message));
    }

    @Override
    public void send(NodeId to, int lane, M message) {
        recorded.accept(new Send(to, lane, message));
    }

    @Override
    public void connect(Peer peer) {
        recorded.accept(new Connect(peer));
    }

    @Override
    public void schedule(T timer, long delayMillis) {
        recorded.accept(new Schedule(timer, delayMillis));
    }

    @Override
    public void cancel(T timer) {
        recorded.accept(new Cancel(timer));
    }

    @Override
    public void emit(O output) {
        recorded.accept(output);
    }
}
