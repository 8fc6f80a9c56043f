package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.framing.BufferPool;
import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
import io.barrel.p2p.internal.client.MessagingPort;
import io.barrel.p2p.internal.client.keyed.KeyedPort;
import io.barrel.p2p.internal.client.stream.StreamPort;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.node.MessageEffects;
import io.barrel.p2p.internal.protocol.rpc.Batch;
import io.barrel.p2p.internal.protocol.rpc.Delivery;
import io.barrel.p2p.internal.protocol.rpc.ExchangeInput;
import io.barrel.p2p.internal.protocol.rpc.ExchangeOutput;
import io.barrel.p2p.internal.protocol.rpc.OutboundCall;
import io.barrel.p2p.internal.runtime.loop.HandlerContext;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.metrics.RequestStatistics;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.messaging.MessagingStatus;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the messaging API to the protocol: submits outbound messages, and dispatches inbound ones to handlers. Any
 * thread may submit a message, which reaches the loop through the {@link LoopCallQueue}. The loop calls the effects,
 * and writes the volatile utilization that any thread reads.
 */
public final class ApplicationMessages implements MessagingPort, MessageEffects {

    /** How many messages may be in flight. */
    static final int MAX_PENDING = 65_536;

    /** How often queue utilization is sampled while messages are in flight, in milliseconds. */
    static final long SAMPLE_MILLIS = 1_000;

    /** How long it may take to link two nodes again. */
    private static final long RELINK_TIMEOUT_MILLIS = 10_000;

    private final MessagingDependencies dependencies;
    private final LoopCallQueue requests;
    private final Consumer<ExchangeInput> machine;
    private final RequestStatistics statistics;
    private final HandlerDispatcher dispatcher;
    private final HandlerDispatcher internalDispatcher;
    private final HandlerDispatcher loopDispatcher;
    private final InFlightLimit limit;
    private final BufferPool pool = new BufferPool();
    private final OneWayBatcher casts;
    private final Loop loop;
    private final DoubleSupplier maxQueueUtilization;
    private boolean sampling;
    private volatile double queueUtilization;

    /**
     * Creates an instance with no messages.
     *
     * @param machine takes inputs, on the loop
     * @param maxQueueUtilization the highest utilization among the send queues; called on the loop
     */
    public ApplicationMessages(
            MessagingDependencies dependencies,
            LoopCallQueue requests,
            Consumer<ExchangeInput> machine,
            RequestStatistics statistics,
            Loop loop,
            DoubleSupplier maxQueueUtilization) {
        this.dependencies = dependencies;
        this.requests = requests;
        this.machine = machine;
        this.statistics = statistics;
        this.loop = loop;
        this.maxQueueUtilization = maxQueueUtilization;
        this.limit =
                new InFlightLimit("messages", MAX_PENDING, dependencies.memory().sent());
        this.casts = new OneWayBatcher(this, requests, limit);
        Consumer<ExchangeInput> post = input -> requests.post(() -> feed(input));
        this.dispatcher = new HandlerDispatcher(dependencies, post, loop);
        this.internalDispatcher = new HandlerDispatcher(dependencies.on(dependencies.internalExecutor()), post, loop);
        this.loopDispatcher = new HandlerDispatcher(dependencies.on(loop), post, loop);
    }

    private HandlerDispatcher dispatcherOf(Delivery delivery) {
        String address = delivery.message().address();
        if (!HandlerInvoker.isInternal(address)) {
            return dispatcher;
        }
        return address.startsWith(KeyedPort.ADDRESS_PREFIX) ? loopDispatcher : internalDispatcher;
    }

    /** The payload is copied once the limit has capacity for it. */
    @Override
    public CompletableFuture<ByteBuffer> submit(
            NodeId to,
            String address,
            ByteBuffer payload,
            Map<String, String> context,
            boolean wantsReply,
            long timeoutMillis) {
        int size = NodeMemory.MESSAGE_OVERHEAD_BYTES
                + payload.remaining()
                + (context.isEmpty() ? 0 : Bounds.bytes(context));
        boolean batchable = !wantsReply && context.isEmpty() && Batch.fits(1, payload.remaining());
        if (batchable && HandlerContext.current() == null && limit.tryAcquire(size) == null) {
            return casts.send(to, address, payload, size, timeoutMillis);
        }
        CompletableFuture<ByteBuffer> future = requests.submit(
                limit, size, new MessageCall(this, to, address, payload, context, wantsReply, timeoutMillis));
        casts.invalidate(to, address);
        return future;
    }

    /** The buffers into which payloads are copied. */
    BufferPool pool() {
        return pool;
    }

    /** Sends one-way messages whose call has no permit of its own. On the loop. */
    void submit(OutboundCall batch) {
        feed(new ExchangeInput.Submit(batch));
    }

    /** A call for one message of a batch that had to be split. On the loop. */
    LoopCall<ByteBuffer> request(
            NodeId to, String address, ByteBuffer payload, long timeoutMillis, OneWayMessage cast) {
        MessageCall call = new MessageCall(this, to, address, payload, Map.of(), false, timeoutMillis);
        return new LoopCall<>(requests, call, limit, cast.size, cast);
    }

    /** Links this node to another one by sending an empty request. */
    public CompletableFuture<ByteBuffer> ensureLinked(NodeId node) {
        return submit(node, StreamPort.ADDRESS, ByteBuffer.allocate(0), Map.of(), true, RELINK_TIMEOUT_MILLIS);
    }

    @Override
    public MessagingStatus status() {
        return new MessagingStatus(
                limit.inFlight(),
                dispatcher.handling() + internalDispatcher.handling(),
                dependencies.handlers().size());
    }

    /** Utilization of the in-flight limit, from 0 to 1. Any thread. */
    public double utilization() {
        return limit.utilization();
    }

    /**
     * The highest utilization of a queue to one address of one node, from 0 to 1, sampled within the last second. Any
     * thread.
     */
    public double maxQueueUtilization() {
        return queueUtilization;
    }

    private void sampleQueues() {
        queueUtilization = maxQueueUtilization.getAsDouble();
        sampling = limit.inFlight() > 0 || queueUtilization > 0;
        if (sampling) {
            loop.schedule(this::sampleQueues, SAMPLE_MILLIS);
        }
    }

    /** Passes an event of this node to the exchange. On the loop. */
    void feed(ExchangeInput input) {
        machine.accept(input);
        if (input instanceof ExchangeInput.HandlerReturned taken) {
            dispatcherOf(taken.delivery()).onFinished(taken.delivery());
        }
        if (!sampling && limit.inFlight() > 0) {
            sampling = true;
            loop.schedule(this::sampleQueues, SAMPLE_MILLIS);
        }
    }

    /** Prevents handlers that wait for each other from blocking all threads. On the loop, after each input. */
    public void preventStarvation() {
        dispatcher.preventStarvation();
    }

    @Override
    public void deliver(Delivery delivery) {
        dispatcherOf(delivery).deliver(delivery);
    }

    @Override
    public void deliverOutOfOrder(Delivery delivery, boolean first) {
        dispatcherOf(delivery).deliverNested(delivery, first);
    }

    @Override
    public void refuse(ExchangeOutput.Refuse refusal) {
        dispatcherOf(refusal.delivery()).reject(refusal);
    }

    @Override
    public void onDropped(Delivery delivery, MessagingFailure failure) {
        dispatcher.onDropped(delivery, failure);
    }

    @Override
    public void onCompleted(OutboundCall call, ByteBuffer reply) {
        ((ApplicationCall) call).complete(reply);
    }

    @Override
    public void onCallFailed(ExchangeOutput.CallFailed failed) {
        ((ApplicationCall) failed.call()).fail(failed);
    }

    @Override
    public void splitBatch(OutboundCall batch, ByteBuffer payload) {
        ((OneWayBatch.BatchCall) batch).split(payload);
    }

    /** Completes a request. Its reply counts against the memory budget until the application has received it. */
    void completeWithReply(ByteBuffer reply, LoopCall<ByteBuffer> request) {
        if (reply.remaining() <= NodeMemory.MESSAGE_OVERHEAD_BYTES) {
            request.complete(reply);
            return;
        }
        MemoryBudget memory = dependencies.memory().received();
        long size = NodeMemory.heapSize(reply.remaining());
        memory.forceReserve(size);
        request.complete(reply, () -> memory.release(size));
    }

    /** Reports the failure of a one-way message of the application, and returns it. Any thread. */
    MessagingException report(OutboundCall call, MessagingException failure) {
        // What was sent before a stop has most likely arrived, and lacks only its acknowledgement.
        boolean sentBeforeStop = failure.failure() == MessagingFailure.STOPPED && failure.mayHaveBeenHandled();
        return call.wantsReply() || sentBeforeStop || HandlerInvoker.isInternal(call.address())
                ? failure
                : dependencies.failures().callFailed(Kind.SEND, call.address(), failure);
    }

    void recordResult(boolean request, @Nullable MessagingFailure failure, long nanos) {
        statistics.onCompleted(request, failure, nanos);
    }
}
