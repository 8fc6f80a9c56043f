package io.barrel.p2p.node;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.gossip.GossipFrame;
import io.barrel.p2p.gossip.GossipInput;
import io.barrel.p2p.gossip.GossipMessage;
import io.barrel.p2p.gossip.GossipOutput;
import io.barrel.p2p.gossip.Plumtree;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.machine.ProtocolTimer;
import io.barrel.p2p.membership.HyParView;
import io.barrel.p2p.membership.MembershipInput;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Connects broadcasts with the other protocols of a node: they use the edges of the overlay, and carry the news of the
 * other protocols.
 */
final class NodeGossip {

    /** The edge in a message of a peer that is not a neighbour, or no longer one. */
    private static final long NO_EDGE = 0;

    private final NodeId self;
    private final HyParView membership;
    private final Plumtree gossip;
    private final Origins origins;
    private final Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects;
    private final Consumer<Runnable> steps;
    private final Consumer<Broadcast> news;
    private final LongSupplier clock;

    /**
     * Creates it without broadcasts.
     *
     * @param steps takes what must be done next
     * @param clock the time of the current input
     * @param news gets broadcasts of other nodes that are for the protocols of this one, as a step of their own
     */
    NodeGossip(
            NodeSettings settings,
            NodePorts ports,
            HyParView membership,
            Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects,
            Consumer<Runnable> steps,
            LongSupplier clock,
            Consumer<Broadcast> news) {
        this.self = settings.self().node();
        this.membership = membership;
        this.effects = effects;
        this.steps = steps;
        this.clock = clock;
        this.news = news;
        this.gossip = new Plumtree(
                self,
                settings.gossip(),
                ports.random(),
                ports.links()::isCongested,
                effects.nested(this::frame, timer -> timer, this::carryOut));
        this.origins = new Origins(self, gossip, settings.gossip().cacheAge(), effects::emit);
    }

    Plumtree tree() {
        return gossip;
    }

    /** The node takes part from now on. */
    void begin() {
        origins.begin(clock.getAsLong());
    }

    void handle(GossipInput input) {
        gossip.handle(input, clock.getAsLong());
    }

    /** Publishes a broadcast, after the current step. */
    void publish(String topic, ByteBuffer payload) {
        steps.accept(() -> gossip.handle(new GossipInput.Publish(topic, payload), clock.getAsLong()));
    }

    void received(NodeId from, GossipFrame frame) {
        OptionalLong edge = membership.edge(from);
        boolean known = edge.isPresent() && edge.getAsLong() == frame.edge();
        if (!known && frame.edge() != NO_EDGE) {
            membership.handle(new MembershipInput.UnknownEdge(from, frame.edge()), clock.getAsLong());
        }
        GossipMessage message = frame.message();
        if (!known && message instanceof GossipMessage.Prune) {
            return;
        }
        if (message instanceof GossipMessage.Push push) {
            origins.receive(from, push, clock.getAsLong());
        } else {
            gossip.handle(new GossipInput.Received(from, message), clock.getAsLong());
        }
    }

    private GossipFrame frame(NodeId to, GossipMessage message) {
        return new GossipFrame(membership.edge(to).orElse(NO_EDGE), message);
    }

    private void carryOut(GossipOutput output) {
        if (!(output instanceof GossipOutput.Deliver deliver)) {
            throw new UnhandledCaseException(output);
        }
        Broadcast broadcast = deliver.broadcast();
        if (!broadcast.topic().startsWith(Gossip.RESERVED_PREFIX)) {
            effects.emit(deliver);
        } else if (!broadcast.origin().equals(self)) {
            steps.accept(() -> news.accept(broadcast));
        }
    }
}
