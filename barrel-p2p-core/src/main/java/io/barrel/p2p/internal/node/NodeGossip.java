package io.barrel.p2p.internal.node;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.hyparview.HyParView;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.plumtree.GossipOutput;
import io.barrel.p2p.internal.protocol.plumtree.MessageId;
import io.barrel.p2p.internal.protocol.plumtree.Plumtree;
import io.barrel.p2p.internal.protocol.swim.RosterReplica;
import io.barrel.p2p.internal.state.eviction.EvictionReplica;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Connects broadcasts with the other protocols of a node: they use the edges of the overlay, and carry the updates of
 * the other protocols.
 */
final class NodeGossip {

    private final MachineContext context;
    private final NodeId self;
    private final HyParView membership;
    private final Supplier<RosterReplica> roster;
    private final Plumtree gossip;
    private final OriginValidator origins;
    private final Consumer<Broadcast> internalBroadcasts;

    /**
     * Creates the gossip layer without broadcasts.
     *
     * @param roster the members; a new neighbour is not sent the claims of a dead one to be alive
     * @param internalBroadcasts gets broadcasts of other nodes on internal topics, as a step of their own
     */
    NodeGossip(
            MachineContext context,
            HyParView membership,
            Supplier<RosterReplica> roster,
            Consumer<Broadcast> internalBroadcasts) {

        this.context = context;
        this.self = context.settings.self().node();
        this.membership = membership;
        this.roster = roster;
        this.internalBroadcasts = internalBroadcasts;
        this.gossip = new Plumtree(
                self,
                context.settings.gossip(),
                context.ports.random(),
                context.ports.links(),
                this::opensChannels,
                push -> push.topic().equals(NodeRoster.ROSTER)
                        && roster.get().view().isDead(push.origin()),
                context.effects.nested(this::frame, timer -> timer, this::apply));
        this.origins =
                new OriginValidator(self, gossip, context.settings.gossip().cacheAge(), context.effects::onRefused);
    }

    /** Every cluster publishes the other internal topics. An overloaded node cannot afford further handshakes. */
    private boolean opensChannels(String topic) {
        return (!topic.startsWith(Gossip.RESERVED_PREFIX)
                        || topic.equals(MapsReplica.NAME)
                        || topic.equals(EvictionReplica.NAME))
                && !roster.get().backoff().isBackingOff(context.now);
    }

    Plumtree tree() {
        return gossip;
    }

    /** Notes that the node takes part in broadcasts from now on. */
    void begin() {
        origins.begin(context.now);
    }

    void onMemberEvent(NodeEvent event) {
        if (event instanceof MemberUp up) {
            gossip.onMemberUp(up.node(), context.now);
        } else if (event instanceof MemberDown down) {
            gossip.onMemberDown(down.node());
        }
    }

    /** Publishes a broadcast, after the current step. */
    void publish(String topic, ByteBuffer payload) {
        context.steps.add(() -> gossip.publish(topic, payload, Map.of(), context.now));
    }

    void onReceived(NodeId from, GossipFrame frame) {
        OptionalLong edge = membership.edge(from);
        boolean known = edge.isPresent() && edge.getAsLong() == frame.edge();
        if (!known && frame.edge() != GossipFrame.NO_EDGE) {
            membership.handle(new MembershipInput.UnknownEdge(from, frame.edge()), context.now);
        }
        GossipMessage message = frame.message();
        if (!known && message instanceof GossipMessage.Prune) {
            return;
        }
        if (message instanceof GossipMessage.Push push) {
            origins.receive(from, push, context.now);
        } else {
            gossip.onReceived(from, message, context.now);
        }
    }

    private GossipFrame frame(NodeId to, GossipMessage message) {
        return new GossipFrame(membership.edge(to).orElse(GossipFrame.NO_EDGE), message);
    }

    private void apply(GossipOutput output) {
        if (output instanceof GossipOutput.Deliver deliver) {
            deliver(deliver.id(), deliver.broadcast());
        } else if (output instanceof GossipOutput.Forward forward) {
            context.effects.forward(forward.pushes());
        } else if (output instanceof GossipOutput.Connect connect) {
            connect(connect.member());
        } else if (output instanceof GossipOutput.Evicted evicted) {
            context.effects.onBroadcastEvicted(evicted.peer());
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void connect(NodeId node) {
        if (!context.ports.links().isLinked(node)) {
            roster.get()
                    .view()
                    .member(node)
                    .ifPresent(member -> context.effects.connect(new Peer(node, member.address())));
        }
    }

    private void deliver(MessageId id, Broadcast broadcast) {
        if (!broadcast.topic().startsWith(Gossip.RESERVED_PREFIX)) {
            context.effects.deliver(id, broadcast);
        } else if (!broadcast.origin().equals(self)) {
            context.steps.add(() -> internalBroadcasts.accept(broadcast));
        }
    }
}
