package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.gossip.GossipException;
import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Queues the application's broadcasts while a neighbour is congested. This is backpressure: a publisher that is
 * faster than the network is slowed by its futures and does not fill the links. On the loop, except {@link #add} and
 * {@link #utilization}.
 */
public final class BroadcastQueue {

    /** How many broadcasts may be in flight. */
    static final int MAX_WAITING = 1_024;

    /** How many bytes may be in flight. */
    static final int MAX_WAITING_BYTES = 16 << 20;

    /** How long the first one may wait for a slow neighbour, in milliseconds. After that the neighbour is sent only its id. */
    static final long MAX_WAIT_MILLIS = 1_000;

    private static final long RETRY_MILLIS = 5;

    private final NodeId self;
    private final Loop loop;
    private final LoopCallQueue requests;
    private final BooleanSupplier congested;
    private final Consumer<NodeInput.Publish> publish;
    private final InFlightLimit limit;
    private final Deque<PendingBroadcast> waiting = new ArrayDeque<>();
    private boolean retrying;

    private record PendingBroadcast(NodeInput.Publish broadcast, LoopCall<Void> request, long since) {}

    /**
     * Creates an instance with no broadcasts.
     *
     * @param congested whether a neighbour has not read what was sent to it; called on the loop
     * @param publish publishes a broadcast; called on the loop
     * @param memory for broadcasts that wait, and for what else the node sends
     */
    public BroadcastQueue(
            NodeId self,
            Loop loop,
            LoopCallQueue requests,
            BooleanSupplier congested,
            Consumer<NodeInput.Publish> publish,
            MemoryBudget memory) {
        this.self = self;
        this.limit = new InFlightLimit(
                "broadcasts", MAX_WAITING, InFlightLimit.bytes("broadcasts", MAX_WAITING_BYTES), memory);
        this.loop = loop;
        this.requests = requests;
        this.congested = congested;
        this.publish = publish;
    }

    /** Utilization of the in-flight limit, from 0 to 1. Any thread. */
    public double utilization() {
        return limit.utilization();
    }

    /**
     * Enqueues a broadcast. Any thread; the payload must not be changed any more. The future always completes.
     */
    public CompletableFuture<Void> add(NodeInput.Publish broadcast) {
        return requests.submit(limit, broadcast.payload().remaining(), new LoopCall.Task<>() {
            @Override
            public void begin(LoopCall<Void> request) {
                waiting.add(new PendingBroadcast(broadcast, request, loop.now()));
                drain();
            }

            @Override
            public Exception rejectedException(String full) {
                return new GossipException(self + " cannot publish to " + broadcast.topic() + ": " + full
                        + ". Apply backpressure, for instance by waiting for the futures of earlier broadcasts");
            }

            @Override
            public Exception stoppedException() {
                return new GossipException(self + " stopped: start it before it publishes");
            }
        });
    }

    private void drain() {
        for (PendingBroadcast next = waiting.peek(); next != null && !mustWait(next); next = waiting.peek()) {
            waiting.remove();
            if (!next.request().isDone()) {
                publish(next);
            }
        }
        if (!waiting.isEmpty() && !retrying) {
            retrying = true;
            loop.schedule(this::retry, RETRY_MILLIS);
        }
    }

    /** If a defect makes a broadcast fail, those after it are still published. */
    private void publish(PendingBroadcast next) {
        try {
            publish.accept(next.broadcast());
            next.request().complete(null);
        } catch (Error e) {
            next.request().fail(e);
            throw e;
        } catch (RuntimeException e) {
            next.request().fail(e);
        }
    }

    private boolean mustWait(PendingBroadcast pending) {
        return congested.getAsBoolean() && loop.now() - pending.since() < MAX_WAIT_MILLIS;
    }

    private void retry() {
        retrying = false;
        drain();
    }
}
