package io.barrel.p2p.delivery;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.loop.Handling;
import io.barrel.p2p.loop.Limit;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.memory.Budget;
import io.barrel.p2p.memory.Memory;
import io.barrel.p2p.messaging.Call;
import io.barrel.p2p.messaging.ExchangeInput;
import io.barrel.p2p.messaging.ExchangeOutput;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.messaging.MessagingPort;
import io.barrel.p2p.messaging.MessagingStatus;
import io.barrel.p2p.messaging.Run;
import io.barrel.p2p.metrics.RequestStatistics;
import io.barrel.p2p.stream.StreamPort;
import io.barrel.p2p.transport.Loop;
import io.barrel.p2p.wire.Bounds;
import io.barrel.p2p.wire.BufferPool;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/** Connects the messaging API to the protocol: submits outbound messages, and dispatches inbound ones to handlers. */
public final class ApplicationMessages implements MessagingPort {

    /** How many messages may be in flight. */
    static final int MAX_PENDING = 65_536;

    /** How often queue utilization is sampled while messages are in flight, in milliseconds. */
    static final long LOOK_MILLIS = 1_000;

    /** How long it may take to link two nodes again. */
    private static final long REACH_MILLIS = 10_000;

    private final MessagingParts parts;
    private final Requests requests;
    private final Consumer<ExchangeInput> machine;
    private final RequestStatistics statistics;
    private final Inboxes inboxes;
    private final Limit limit;
    private final BufferPool pool = new BufferPool();
    private final Casts casts;
    private final Loop loop;
    private final DoubleSupplier fullestQueue;
    private boolean looking;
    private volatile double queues;

    /**
     * Creates an instance with no messages.
     *
     * @param machine takes inputs, on the loop
     * @param fullestQueue the highest utilization among the send queues; called on the loop
     */
    public ApplicationMessages(
            MessagingParts parts,
            Requests requests,
            Consumer<ExchangeInput> machine,
            RequestStatistics statistics,
            Loop loop,
            DoubleSupplier fullestQueue) {
        this.parts = parts;
        this.requests = requests;
        this.machine = machine;
        this.statistics = statistics;
        this.loop = loop;
        this.fullestQueue = fullestQueue;
        this.limit = new Limit("messages", MAX_PENDING, parts.memory().sent());
        this.casts = new Casts(this, requests, limit);
        this.inboxes = new Inboxes(parts, input -> requests.post(() -> feed(input)), loop);
    }

    /** The payload is copied once the limit has room for it. */
    @Override
    public CompletableFuture<ByteBuffer> submit(
            NodeId to,
            String address,
            ByteBuffer payload,
            Map<String, String> context,
            boolean wantsReply,
            long timeoutMillis) {
        int size = Memory.OBJECTS + payload.remaining() + (context.isEmpty() ? 0 : Bounds.bytes(context));
        boolean mayShare = !wantsReply && context.isEmpty() && Run.fits(1, payload.remaining());
        if (mayShare && Handling.current() == null && limit.take(size) == null) {
            return casts.send(to, address, payload, size, timeoutMillis);
        }
        CompletableFuture<ByteBuffer> future = requests.submit(
                limit, size, new MessageCall(this, to, address, payload, context, wantsReply, timeoutMillis));
        casts.passed(to, address);
        return future;
    }

    /** The buffers into which payloads are copied. */
    BufferPool pool() {
        return pool;
    }

    /** Sends a batch of one-way messages. On the loop. */
    void submit(Call run) {
        feed(new ExchangeInput.Submit(run));
    }

    /** A call for one message of a batch that had to be split. On the loop. */
    Request<ByteBuffer> request(NodeId to, String address, ByteBuffer payload, long timeoutMillis, Cast cast) {
        MessageCall call = new MessageCall(this, to, address, payload, Map.of(), false, timeoutMillis);
        return new Request<>(requests, call, limit, cast.size, cast);
    }

    /** Links this node to another one by sending an empty request. */
    public CompletableFuture<ByteBuffer> reach(NodeId node) {
        return submit(node, StreamPort.ADDRESS, ByteBuffer.allocate(0), Map.of(), true, REACH_MILLIS);
    }

    @Override
    public MessagingStatus status() {
        return new MessagingStatus(
                limit.taken(), inboxes.handling(), parts.handlers().size());
    }

    /** Utilization of the in-flight limit, from 0 to 1. Any thread. */
    public double fullness() {
        return limit.fullness();
    }

    /**
     * The highest utilization of a queue to one address of one node, from 0 to 1, sampled within the last second. Any
     * thread.
     */
    public double fullestQueue() {
        return queues;
    }

    private void look() {
        queues = fullestQueue.getAsDouble();
        looking = limit.taken() > 0 || queues > 0;
        if (looking) {
            loop.schedule(this::look, LOOK_MILLIS);
        }
    }

    /** Passes an event of this node to the exchange. On the loop. */
    void feed(ExchangeInput input) {
        machine.accept(input);
        if (input instanceof ExchangeInput.Taken taken) {
            inboxes.taken(taken.delivery());
        }
        if (!looking && limit.taken() > 0) {
            looking = true;
            loop.schedule(this::look, LOOK_MILLIS);
        }
    }

    /** Prevents handlers that wait for each other from blocking all threads. On the loop, after each input. */
    public void relieve() {
        inboxes.relieve();
    }

    /** Applies an output of the messaging protocol. On the loop. */
    public void carryOut(ExchangeOutput output) {
        if (output instanceof ExchangeOutput.Deliver deliver) {
            inboxes.deliver(deliver.delivery());
        } else if (output instanceof ExchangeOutput.Completed completed) {
            ((ApplicationCall) completed.call()).complete(completed.reply());
        } else if (output instanceof ExchangeOutput.CallFailed failed) {
            ((ApplicationCall) failed.call()).fail(failed);
        } else if (output instanceof ExchangeOutput.Divide divide) {
            ((CastRun.Together) divide.run()).divide(divide.payload());
        } else if (output instanceof ExchangeOutput.DeliverBeside deliver) {
            inboxes.deliverBeside(deliver.delivery(), deliver.first());
        } else if (output instanceof ExchangeOutput.Refuse refuse) {
            inboxes.refuse(refuse);
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    /** Completes a request. Its reply counts against the memory budget until the application has received it. */
    void pass(ByteBuffer reply, Request<ByteBuffer> request) {
        if (reply.remaining() <= Memory.OBJECTS) {
            request.complete(reply);
            return;
        }
        Budget memory = parts.memory().received();
        long size = Memory.size(reply.remaining());
        memory.add(size);
        request.complete(reply, () -> memory.giveBack(size));
    }

    void count(boolean request, @Nullable MessagingFailure failure, long nanos) {
        statistics.ended(request, failure, nanos);
    }
}
