package io.barrel.p2p.delivery;

import io.barrel.p2p.gossip.GossipException;
import io.barrel.p2p.loop.Limit;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.memory.Budget;
import io.barrel.p2p.node.NodeInput;
import io.barrel.p2p.transport.Loop;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Queues the application's broadcasts while a neighbour is congested. This is backpressure: a publisher that is
 * faster than the network is slowed by its futures and does not fill the links. On the loop, except {@link #add} and
 * {@link #fullness}.
 */
public final class Publications {

    /** How many broadcasts may be in flight. */
    static final int MAX_WAITING = 1_024;

    /** How many bytes may be in flight. */
    static final int MAX_WAITING_BYTES = 16 << 20;

    /** How long the first one may wait for a slow neighbour, in milliseconds. After that the neighbour is sent only its id. */
    static final long PATIENCE = 1_000;

    private static final long RETRY = 5;

    private final NodeId self;
    private final Loop loop;
    private final Requests requests;
    private final BooleanSupplier congested;
    private final Consumer<NodeInput.Publish> publish;
    private final Limit limit;
    private final Deque<Publication> waiting = new ArrayDeque<>();
    private boolean retrying;

    private record Publication(NodeInput.Publish broadcast, Request<Void> request, long since) {}

    /**
     * Creates an instance with no broadcasts.
     *
     * @param congested whether a neighbour has not read what was sent to it; called on the loop
     * @param publish publishes a broadcast; called on the loop
     * @param memory for broadcasts that wait, and for what else the node sends
     */
    public Publications(
            NodeId self,
            Loop loop,
            Requests requests,
            BooleanSupplier congested,
            Consumer<NodeInput.Publish> publish,
            Budget memory) {
        this.self = self;
        this.limit = new Limit("broadcasts", MAX_WAITING, Limit.bytes("broadcasts", MAX_WAITING_BYTES), memory);
        this.loop = loop;
        this.requests = requests;
        this.congested = congested;
        this.publish = publish;
    }

    /** Utilization of the in-flight limit, from 0 to 1. Any thread. */
    public double fullness() {
        return limit.fullness();
    }

    /**
     * Enqueues a broadcast. Any thread; the payload must not be changed any more. The future always completes.
     */
    public CompletableFuture<Void> add(NodeInput.Publish broadcast) {
        return requests.submit(limit, broadcast.payload().remaining(), new Request.Task<>() {
            @Override
            public void begin(Request<Void> request) {
                waiting.add(new Publication(broadcast, request, loop.now()));
                drain();
            }

            @Override
            public Exception refused(String full) {
                return new GossipException(self + " cannot publish to " + broadcast.topic() + ": " + full
                        + ". Publish more slowly, for instance after the futures of earlier broadcasts");
            }

            @Override
            public Exception stopped() {
                return new GossipException(self + " stopped: start it before it publishes");
            }
        });
    }

    private void drain() {
        for (Publication next = waiting.peek(); next != null && !mustWait(next); next = waiting.peek()) {
            waiting.remove();
            if (!next.request().isEnded()) {
                publish(next);
            }
        }
        if (!waiting.isEmpty() && !retrying) {
            retrying = true;
            loop.schedule(this::retry, RETRY);
        }
    }

    /** If a defect makes a broadcast fail, those after it are still published. */
    private void publish(Publication next) {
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

    private boolean mustWait(Publication publication) {
        return congested.getAsBoolean() && loop.now() - publication.since() < PATIENCE;
    }

    private void retry() {
        retrying = false;
        drain();
    }
}
