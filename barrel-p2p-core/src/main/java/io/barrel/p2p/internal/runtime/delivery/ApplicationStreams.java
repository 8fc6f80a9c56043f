package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.client.stream.StreamPort;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.protocol.stream.BufferBudget;
import io.barrel.p2p.internal.protocol.stream.StreamChannel;
import io.barrel.p2p.internal.protocol.stream.StreamFrame;
import io.barrel.p2p.internal.protocol.stream.StreamFrameCodec;
import io.barrel.p2p.internal.protocol.stream.StreamKey;
import io.barrel.p2p.internal.protocol.stream.StreamParameters;
import io.barrel.p2p.internal.protocol.stream.StreamState;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.metrics.StreamStatistics;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.stream.StreamStatus;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** The streams of the application with other nodes. On the loop, except for the methods of {@link StreamPort}. */
public final class ApplicationStreams implements StreamPort {

    private static final long TICK_MILLIS = 1_000;

    /** How long a disconnected peer is redialled before its streams fail, in milliseconds. */
    private static final long RELINK_TIMEOUT_MILLIS = 10_000;

    /** How many streams may be about to begin. */
    private static final int MAX_OPENING = 4_096;

    /** How many callers may wait to see the open streams. */
    private static final int MAX_STATUS_CALLS = 64;

    private final NodeId self;
    private final Function<NodeId, Optional<Link>> links;
    private final Function<NodeId, CompletableFuture<?>> ensureLinked;
    private final Loop loop;
    private final Clock clock;
    private final LoopCallQueue requests;
    private final StreamStatistics statistics;
    private final BufferBudget budget;
    private final MemoryBudget memory;

    /** The budget for what the application writes without waiting: a quarter of the memory. */
    private final MemoryBudget written;

    private final InFlightLimit limit = new InFlightLimit("new streams", MAX_OPENING);
    private final InFlightLimit statusCalls = new InFlightLimit("queries of streams", MAX_STATUS_CALLS);
    private final Map<NodeId, PeerStreams> byPeer = new HashMap<>();
    private final Set<NodeId> relinking = new HashSet<>();
    private boolean ticking;
    private boolean stopped;

    /**
     * Creates an instance with no streams.
     *
     * @param memory for what this node sends, of which streams take a part
     * @param links the link to a node that carries frames now
     * @param ensureLinked links this node to another one, or fails if that is impossible
     */
    public ApplicationStreams(
            NodeId self,
            MemoryBudget memory,
            Function<NodeId, Optional<Link>> links,
            Function<NodeId, CompletableFuture<?>> ensureLinked,
            Loop loop,
            Clock clock,
            LoopCallQueue requests,
            StreamStatistics statistics) {
        this.self = self;
        this.links = links;
        this.ensureLinked = ensureLinked;
        this.loop = loop;
        this.clock = clock;
        this.requests = requests;
        this.statistics = statistics;
        this.budget = new BufferBudget(memory);
        this.memory = memory;
        this.written = new MemoryBudget(memory.max() / 4, memory.exhaustedMessage());
    }

    @Override
    public CompletableFuture<StreamChannel> begin(StreamParameters terms) {
        return requests.submit(
                limit,
                0,
                LoopCall.Task.of(
                        request -> begin(terms, request),
                        full -> rejection(StreamFailure.OVERLOADED, terms, full),
                        () -> rejection(StreamFailure.STOPPED, terms, "this node is stopping")));
    }

    @Override
    public CompletableFuture<List<StreamStatus>> streams() {
        return requests.submit(
                statusCalls,
                0,
                LoopCall.Task.of(
                        request -> request.complete(snapshots()),
                        full -> new IllegalStateException("Cannot list the streams: " + full + ", try again later"),
                        () -> new IllegalStateException("Cannot list the streams: this node has stopped")));
    }

    private List<StreamStatus> snapshots() {
        return byPeer.values().stream()
                .flatMap(peerStreams -> peerStreams.snapshots().stream())
                .sorted(Comparator.comparing(StreamSnapshot::since).reversed())
                .map(StreamStatus.class::cast)
                .toList();
    }

    private void begin(StreamParameters terms, LoopCall<StreamChannel> request) {
        StreamKey key = terms.key();
        PeerStreams peerStreams = streamsOf(key.peer());
        StreamState state =
                stopped || peerStreams.contains(key) ? null : StreamState.begin(terms, budget, loop.nowMicros());
        if (state == null) {
            request.fail(rejection(
                    stopped ? StreamFailure.STOPPED : StreamFailure.OVERLOADED,
                    terms,
                    "this node has " + statistics.open()
                            + " streams, and no memory for more: a larger heap or memory.heap-percent allows more"));
            return;
        }
        OpenStream stream = new OpenStream(terms, clock.instant(), state, peerStreams, requests, written, memory);
        peerStreams.add(key, stream);
        byPeer.put(key.peer(), peerStreams);
        statistics.onOpened();
        scheduleTick();
        peerStreams.onChanged(stream);
        request.complete(stream);
    }

    private static StreamException rejection(StreamFailure failure, StreamParameters terms, String detail) {
        NodeId peer = terms.key().peer();
        return new StreamException(
                failure,
                peer,
                terms.tag(),
                0,
                0,
                "The stream " + terms.tag() + " with " + peer + " cannot begin: " + detail);
    }

    private void scheduleTick() {
        if (!ticking) {
            ticking = true;
            loop.schedule(this::tick, TICK_MILLIS);
        }
    }

    private void tick() {
        ticking = false;
        List.copyOf(byPeer.values()).forEach(PeerStreams::tick);
        byPeer.values().removeIf(PeerStreams::isEmpty);
        if (!byPeer.isEmpty() && !stopped) {
            scheduleTick();
        }
    }

    /**
     * A node has sent a frame.
     *
     * @param payload valid during this call only
     * @return whether this version knows its kind
     */
    public boolean onFrame(NodeId from, ByteBuffer payload) {
        Optional<StreamFrame> frame = StreamFrameCodec.decode(payload);
        if (frame.orElse(null) instanceof StreamFrame.Data data) {
            statistics.received(data.content().remaining());
        }
        frame.ifPresent(known -> streamsOf(from).onFrame(known));
        return frame.isPresent();
    }

    /** The streams with a peer. If there are none, a temporary instance that only answers with a reset. */
    private PeerStreams streamsOf(NodeId peer) {
        PeerStreams peerStreams = byPeer.get(peer);
        if (peerStreams != null) {
            return peerStreams;
        }
        Consumer<ByteBuffer> loopback = peer.equals(self) ? frame -> requests.post(() -> onFrame(self, frame)) : null;
        return new PeerStreams(loop, statistics, peer, links.apply(peer).orElse(null), loopback);
    }

    /**
     * A lane of the link to a node is writable again.
     *
     * @param lane 0 to {@link Link#STREAM_LANES} - 1
     */
    public void onDrained(NodeId peer, int lane) {
        PeerStreams peerStreams = byPeer.get(peer);
        if (peerStreams != null) {
            peerStreams.send(lane);
        }
    }

    /** A node is linked, or the link to it was replaced. */
    public void onLinked(NodeId peer) {
        PeerStreams peerStreams = byPeer.get(peer);
        if (peerStreams != null) {
            peerStreams.onLinkChanged(links.apply(peer).orElse(null));
        }
    }

    /** A node is not linked any more. If there are streams with it, another link is made. */
    public void onUnlinked(NodeId peer) {
        PeerStreams peerStreams = byPeer.get(peer);
        if (peerStreams == null) {
            return;
        }
        peerStreams.onLinkChanged(null);
        if (peerStreams.size() > 0 && !stopped && relinking.add(peer)) {
            long deadline = loop.now() + RELINK_TIMEOUT_MILLIS;
            loop.execute(() -> relink(peer, deadline));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // its stage handles the failure
    private void relink(NodeId peer, long deadline) {
        ensureLinked
                .apply(peer)
                .whenComplete((done, failure) -> requests.post(() -> onRelinkAttempted(peer, deadline)));
    }

    /** An attempt to link a node again has ended. */
    private void onRelinkAttempted(NodeId peer, long deadline) {
        boolean linked = links.apply(peer).isPresent();
        PeerStreams peerStreams = byPeer.get(peer);
        if (!linked && peerStreams != null && peerStreams.size() > 0 && loop.now() < deadline) {
            loop.schedule(() -> relink(peer, deadline), TICK_MILLIS);
            return;
        }
        relinking.remove(peer);
        if (!linked && peerStreams != null) {
            peerStreams.fail(StreamFailure.LOST);
        }
    }

    /** Whether a link to a node is needed for a stream. */
    public boolean uses(NodeId peer) {
        PeerStreams peerStreams = byPeer.get(peer);
        return peerStreams != null && peerStreams.size() > 0;
    }

    /** Whether a node has unacknowledged data. */
    public boolean hasUnacked(NodeId peer) {
        PeerStreams peerStreams = byPeer.get(peer);
        return peerStreams != null && peerStreams.hasUnacked();
    }

    /** Ends all streams, because the node stops. */
    public void stop() {
        stopped = true;
        List.copyOf(byPeer.values()).forEach(peerStreams -> peerStreams.fail(StreamFailure.STOPPED));
    }
}
