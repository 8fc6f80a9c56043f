package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.gossip.GossipException;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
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
import org.jspecify.annotations.Nullable;

/**
 * Queues the application's broadcasts while a neighbour is congested. This is backpressure: a publisher that is
 * faster than the network is slowed by its futures and does not fill the links.
 *
 * <p>Its state is confined to the loop. Other threads reach it through the {@link LoopCallQueue}, whose order it keeps.
 */
public final class BroadcastQueue {

    /** Broadcasts may take a quarter of the memory for outgoing data, or this much: 16 of the largest. */
    private static final int MIN_BYTES = 17 << 20;

    /** How many are published at once, after which the loop does other work. */
    private static final int MAX_BATCH = 1_024;

    /** How long a broadcast waits for a congested neighbour, in milliseconds. Then the neighbour gets only its id. */
    static final long MAX_WAIT_MILLIS = 1_000;

    private static final long RETRY_MILLIS = 5;

    private final NodeId self;
    private final Loop loop;
    private final LoopCallQueue requests;
    private final BooleanSupplier congested;
    private final Consumer<NodeInput.Publish> publish;
    private final FailureReporter failures;
    private final MemoryBudget budget;
    private final InFlightLimit limit;
    private final InFlightLimit drains = new InFlightLimit("waits for broadcasts", Integer.MAX_VALUE);
    private final Deque<PendingBroadcast> waiting = new ArrayDeque<>();
    private boolean retrying;
    private long lastUncongested = Long.MIN_VALUE;

    /** @param broadcast null if the request only waits for the broadcasts before it */
    private record PendingBroadcast(NodeInput.@Nullable Publish broadcast, LoopCall<Void> request, long since) {}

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
            MemoryBudget memory,
            FailureReporter failures) {
        this.self = self;
        this.budget = InFlightLimit.bytes("broadcasts", Math.max(MIN_BYTES, memory.max() / 4));
        this.limit = new InFlightLimit("broadcasts", Integer.MAX_VALUE, budget, memory);
        this.loop = loop;
        this.requests = requests;
        this.congested = congested;
        this.publish = publish;
        this.failures = failures;
    }

    /** Utilization of the in-flight limit, from 0 to 1. Any thread. */
    public double utilization() {
        return (double) budget.used() / budget.max();
    }

    /** Completes when the broadcasts that are queued now have been published or have failed. Any thread. */
    public CompletableFuture<Void> whenDrained() {
        if (limit.inFlight() == 0) {
            return CompletableFuture.completedFuture(null);
        }
        LoopCall.Task<Void> wait = LoopCall.Task.of(
                request -> enqueue(null, request), GossipException::new, () -> new GossipException(self + " stopped"));
        // A stop fails the broadcasts too, and each of them reports that.
        return requests.submit(drains, 0, wait).exceptionally(stopped -> null);
    }

    /**
     * Enqueues a broadcast. Any thread; the payload must not be changed any more. The future always completes.
     */
    public CompletableFuture<Void> add(NodeInput.Publish broadcast) {
        int size =
                NodeMemory.MESSAGE_OVERHEAD_BYTES + broadcast.payload().remaining() + Bounds.bytes(broadcast.context());
        return requests.submit(limit, size, new LoopCall.Task<>() {
            @Override
            public void begin(LoopCall<Void> request) {
                enqueue(broadcast, request);
            }

            @Override
            public Exception rejectedException(String full) {
                String text = self + " cannot publish to " + broadcast.topic() + ": " + full
                        + ". Apply backpressure, for instance by waiting for the futures of earlier broadcasts";
                return report(broadcast, new GossipException(text));
            }

            @Override
            public Exception stoppedException() {
                return report(broadcast, new GossipException(self + " stopped: start it before it publishes"));
            }
        });
    }

    private void enqueue(NodeInput.@Nullable Publish broadcast, LoopCall<Void> request) {
        waiting.add(new PendingBroadcast(broadcast, request, loop.now()));
        drain();
    }

    private Exception report(NodeInput.Publish broadcast, Exception failure) {
        return failures.callFailed(Kind.PUBLISH, broadcast.topic(), failure);
    }

    private void drain() {
        for (int i = 0; i < MAX_BATCH && !waiting.isEmpty() && !mustWait(waiting.element()); i++) {
            PendingBroadcast next = waiting.remove();
            if (next.broadcast() == null) {
                // In a task of its own, or it would complete in one batch with the broadcasts, behind their callbacks.
                Tasks.executeOrDrop(loop, () -> next.request().complete(null));
            } else if (!next.request().isDone()) {
                publish(next.broadcast(), next.request());
            }
        }
        if (!waiting.isEmpty() && !retrying) {
            retrying = true;
            loop.schedule(this::retry, RETRY_MILLIS);
        }
    }

    /** If a defect makes a broadcast fail, those after it are still published. */
    private void publish(NodeInput.Publish broadcast, LoopCall<Void> request) {
        try {
            publish.accept(broadcast);
            request.complete(null);
        } catch (Error e) {
            request.fail(e);
            throw e;
        } catch (RuntimeException e) {
            request.fail(report(broadcast, e));
        }
    }

    private boolean mustWait(PendingBroadcast pending) {
        if (!congested.getAsBoolean()) {
            lastUncongested = loop.now();
            return false;
        }
        return pending.broadcast() != null && loop.now() - Math.max(pending.since(), lastUncongested) < MAX_WAIT_MILLIS;
    }

    private void retry() {
        retrying = false;
        drain();
    }
}
