package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.client.keyed.KeyedPort;
import io.barrel.p2p.internal.protocol.rpc.ExchangeOutput;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Carries the calls of locks and buckets by key to the loop, and their messages to other nodes. Any thread. */
public final class KeyedCalls {

    private static final int MAX_PENDING = 65_536;
    private static final long SEND_TIMEOUT_MILLIS = 10_000;

    private final LoopCallQueue requests;
    private final ApplicationMessages messages;
    private final InFlightLimit limit;

    /** Creates an instance without calls. */
    public KeyedCalls(LoopCallQueue requests, ApplicationMessages messages, NodeMemory memory) {
        this.requests = requests;
        this.messages = messages;
        this.limit = new InFlightLimit("calls for locks and buckets", MAX_PENDING, memory.sent());
    }

    /** As {@link KeyedPort#call}. */
    public <T> CompletableFuture<T> call(
            int size, Consumer<KeyedPort.Call<T>> begin, Function<String, Exception> failure) {
        return requests.submit(limit, size == 0 ? 0 : NodeMemory.MESSAGE_OVERHEAD_BYTES + size, new LoopCall.Task<T>() {
            @Override
            public void begin(LoopCall<T> request) {
                begin.accept(new Begun<>(request));
            }

            @Override
            public Exception rejectedException(String exceeded) {
                return failure.apply(exceeded);
            }

            @Override
            public Exception stoppedException() {
                return failure.apply("this node has stopped");
            }

            @Override
            public boolean isCancellable() {
                return false;
            }
        });
    }

    private record Begun<T>(LoopCall<T> request) implements KeyedPort.Call<T> {

        @Override
        public void complete(T value) {
            request.complete(value);
        }

        @Override
        public void fail(Throwable failure) {
            request.fail(failure);
        }
    }

    /** As {@link KeyedPort#send}. On the loop. */
    public void send(NodeId to, String address, ByteBuffer payload, Consumer<Boolean> outcome) {
        messages.submit(new ApplicationCall(to, address, payload, Map.of(), false, SEND_TIMEOUT_MILLIS, null) {
            @Override
            public boolean reachesLeftMember() {
                return true;
            }

            @Override
            void complete(ByteBuffer reply) {
                outcome.accept(true);
            }

            @Override
            void fail(ExchangeOutput.CallFailed failed) {
                outcome.accept(false);
            }
        });
    }
}
