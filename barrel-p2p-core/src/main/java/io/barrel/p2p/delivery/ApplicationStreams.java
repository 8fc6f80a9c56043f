package io.barrel.p2p.delivery;

import io.barrel.p2p.loop.Limit;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.memory.Budget;
import io.barrel.p2p.metrics.StreamStatistics;
import io.barrel.p2p.stream.BufferBudget;
import io.barrel.p2p.stream.StreamEnd;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.stream.StreamFrame;
import io.barrel.p2p.stream.StreamFrameCodec;
import io.barrel.p2p.stream.StreamKey;
import io.barrel.p2p.stream.StreamLine;
import io.barrel.p2p.stream.StreamPort;
import io.barrel.p2p.stream.StreamState;
import io.barrel.p2p.stream.StreamStatus;
import io.barrel.p2p.stream.StreamTerms;
import io.barrel.p2p.transport.Link;
import io.barrel.p2p.transport.Loop;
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
import java.util.function.Function;

/** The streams of the application with other nodes. On the loop, except for the methods of {@link StreamPort}. */
public final class ApplicationStreams implements StreamPort {

    private static final long TICK = 1_000;

    /** How long a disconnected peer is redialled before its streams fail, in milliseconds. */
    private static final long LINK_AGAIN = 10_000;

    /** How many streams may be about to begin. */
    private static final int MOST_BEGINNING = 4_096;

    /** How many callers may wait to see the open streams. */
    private static final int MOST_LOOKS = 64;

    private final NodeId self;
    private final Function<NodeId, Optional<Link>> links;
    private final Function<NodeId, CompletableFuture<?>> reach;
    private final Loop loop;
    private final Clock clock;
    private final Requests requests;
    private final StreamStatistics statistics;
    private final BufferBudget budget;
    private final Budget memory;

    /** For what the application writes without waiting: a quarter of the memory. */
    private final Budget written;

    private final Limit limit = new Limit("new streams", MOST_BEGINNING);
    private final Limit looks = new Limit("looks at streams", MOST_LOOKS);
    private final Map<NodeId, StreamParty> parties = new HashMap<>();
    private final Set<NodeId> sought = new HashSet<>();
    private final StreamParty.Owner owner = new OfParties();
    private boolean ticking;
    private boolean stopped;

    /**
     * Creates an instance with no streams.
     *
     * @param memory for what this node sends, of which streams take a part
     * @param links the link to a node that carries frames now
     * @param reach links this node to another one, or fails if that is impossible
     */
    public ApplicationStreams(
            NodeId self,
            Budget memory,
            Function<NodeId, Optional<Link>> links,
            Function<NodeId, CompletableFuture<?>> reach,
            Loop loop,
            Clock clock,
            Requests requests,
            StreamStatistics statistics) {
        this.self = self;
        this.links = links;
        this.reach = reach;
        this.loop = loop;
        this.clock = clock;
        this.requests = requests;
        this.statistics = statistics;
        this.budget = new BufferBudget(memory);
        this.memory = memory;
        this.written = new Budget(memory.most() / 4, memory.full());
    }

    @Override
    public CompletableFuture<StreamLine> begin(StreamTerms terms) {
        return requests.submit(
                limit,
                0,
                Request.Task.of(
                        request -> begin(terms, request),
                        full -> refusal(StreamFailure.OVERLOADED, terms, full),
                        () -> refusal(StreamFailure.STOPPED, terms, "this node stops")));
    }

    @Override
    public CompletableFuture<List<StreamStatus>> streams() {
        return requests.submit(
                looks,
                0,
                Request.Task.of(
                        request -> request.complete(look()),
                        full -> new IllegalStateException("Cannot look at streams: " + full + ", try again later"),
                        () -> new IllegalStateException("Cannot look at streams: this node has stopped")));
    }

    private List<StreamStatus> look() {
        return parties.values().stream()
                .flatMap(party -> party.look().stream())
                .sorted(Comparator.comparing(StreamSnapshot::since).reversed())
                .map(StreamStatus.class::cast)
                .toList();
    }

    private void begin(StreamTerms terms, Request<StreamLine> request) {
        StreamKey key = terms.key();
        StreamParty party = party(key.peer());
        StreamState state = stopped || party.contains(key) ? null : StreamState.begin(terms, budget, loop.nowMicros());
        if (state == null) {
            request.fail(refusal(
                    stopped ? StreamFailure.STOPPED : StreamFailure.OVERLOADED,
                    terms,
                    "this node has " + statistics.open()
                            + " streams, and no memory for more: a larger heap or memory.heap-percent allows more"));
            return;
        }
        OpenStream stream = new OpenStream(terms, clock.instant(), state, party, requests, written, memory);
        party.add(key, stream);
        parties.put(key.peer(), party);
        statistics.began();
        tickSoon();
        party.changed(stream);
        request.complete(stream);
    }

    private static StreamException refusal(StreamFailure failure, StreamTerms terms, String detail) {
        NodeId peer = terms.key().peer();
        return new StreamException(
                failure,
                peer,
                terms.tag(),
                0,
                0,
                "The stream " + terms.tag() + " with " + peer + " cannot begin: " + detail);
    }

    private void tickSoon() {
        if (!ticking) {
            ticking = true;
            loop.schedule(this::tick, TICK);
        }
    }

    private void tick() {
        ticking = false;
        List.copyOf(parties.values()).forEach(StreamParty::tick);
        parties.values().removeIf(StreamParty::isEmpty);
        if (!parties.isEmpty() && !stopped) {
            tickSoon();
        }
    }

    /**
     * A node has sent a frame.
     *
     * @param payload valid during this call only
     * @return whether this version knows its kind
     */
    public boolean received(NodeId from, ByteBuffer payload) {
        Optional<StreamFrame> frame = StreamFrameCodec.decode(payload);
        if (frame.orElse(null) instanceof StreamFrame.Data data) {
            statistics.received(data.content().remaining());
        }
        frame.ifPresent(known -> party(from).received(known));
        return frame.isPresent();
    }

    /** The streams with a peer. If there are none, a temporary instance that only answers with a reset. */
    private StreamParty party(NodeId peer) {
        StreamParty party = parties.get(peer);
        return party == null ? new StreamParty(owner, peer, links.apply(peer).orElse(null)) : party;
    }

    /**
     * A lane of the link to a node is writable again.
     *
     * @param lane 0 to {@link Link#STREAM_LANES} - 1
     */
    public void drained(NodeId peer, int lane) {
        StreamParty party = parties.get(peer);
        if (party != null) {
            party.send(lane);
        }
    }

    /** A node is linked, or the link to it was replaced. */
    public void linked(NodeId peer) {
        StreamParty party = parties.get(peer);
        if (party != null) {
            party.linked(links.apply(peer).orElse(null));
        }
    }

    /** A node is not linked any more. If there are streams with it, another link is made. */
    public void unlinked(NodeId peer) {
        StreamParty party = parties.get(peer);
        if (party == null) {
            return;
        }
        party.linked(null);
        if (party.size() > 0 && !stopped && sought.add(peer)) {
            long until = loop.now() + LINK_AGAIN;
            loop.execute(() -> seek(peer, until));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // its stage handles the failure
    private void seek(NodeId peer, long until) {
        reach.apply(peer).whenComplete((done, failure) -> requests.post(() -> sought(peer, until)));
    }

    /** An attempt to link a node again has ended. */
    private void sought(NodeId peer, long until) {
        boolean linked = links.apply(peer).isPresent();
        StreamParty party = parties.get(peer);
        if (!linked && party != null && party.size() > 0 && loop.now() < until) {
            loop.schedule(() -> seek(peer, until), TICK);
            return;
        }
        sought.remove(peer);
        if (!linked && party != null) {
            party.fail(StreamFailure.LOST);
        }
    }

    /** Whether a link to a node is needed for a stream. */
    public boolean uses(NodeId peer) {
        StreamParty party = parties.get(peer);
        return party != null && party.size() > 0;
    }

    /** Whether a node has unacknowledged data. */
    public boolean awaitsReceipt(NodeId peer) {
        StreamParty party = parties.get(peer);
        return party != null && party.awaitsReceipt();
    }

    /** Ends all streams, because the node stops. */
    public void stop() {
        stopped = true;
        List.copyOf(parties.values()).forEach(party -> party.fail(StreamFailure.STOPPED));
    }

    private final class OfParties implements StreamParty.Owner {

        @Override
        public long now() {
            return loop.nowMicros();
        }

        @Override
        public boolean isSelf(NodeId node) {
            return self.equals(node);
        }

        @Override
        public void deliver(ByteBuffer payload) {
            requests.post(() -> received(self, payload));
        }

        @Override
        public void sent(int bytes) {
            statistics.sent(bytes);
        }

        @Override
        public void ended(OpenStream stream) {
            StreamEnd end = stream.state().end();
            statistics.ended(end == null ? null : end.failure());
        }
    }
}
