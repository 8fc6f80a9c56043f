package io.barrel.p2p.node;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.NodeRevoked;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.GossipFrame;
import io.barrel.p2p.gossip.GossipInput;
import io.barrel.p2p.gossip.GossipTimer;
import io.barrel.p2p.gossip.Plumtree;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.machine.ProtocolInput;
import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.machine.ProtocolTimer;
import io.barrel.p2p.membership.HyParView;
import io.barrel.p2p.membership.MembershipInput;
import io.barrel.p2p.membership.MembershipMessage;
import io.barrel.p2p.membership.MembershipTimer;
import io.barrel.p2p.messaging.ExchangeInput;
import io.barrel.p2p.messaging.ExchangeTimer;
import io.barrel.p2p.messaging.MessageFrame;
import io.barrel.p2p.relay.RelayMessage;
import io.barrel.p2p.relay.RelayTimer;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.ReplicaFrame;
import io.barrel.p2p.replica.ReplicaInput;
import io.barrel.p2p.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.replica.ReplicaTimer;
import io.barrel.p2p.replica.ReplicatedPart;
import io.barrel.p2p.replica.SyncOutput;
import io.barrel.p2p.roster.RosterBroadcast;
import io.barrel.p2p.roster.RosterCodec;
import io.barrel.p2p.roster.RosterInput;
import io.barrel.p2p.roster.RosterOutput;
import io.barrel.p2p.roster.RosterReplica;
import io.barrel.p2p.roster.RosterTimer;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.Optional;

/**
 * Wires the protocols of one node together: HyParView supplies the neighbours to Plumtree and the roster, Plumtree
 * carries the updates of the roster, and the roster supplies lost members to HyParView and addresses to messaging. It
 * does no I/O and has no thread or clock.
 *
 * <p>The machines never call each other: an input from one to another is queued until the first has returned.
 *
 * <p>Not safe for use by several threads, and not re-entrant: its effects must not call {@link #handle}.
 */
public final class NodeMachine {

    private final NodeId self;
    private final Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects;
    private final NodeOverlay overlay;
    private final NodeGossip gossip;
    private final NodeTime time;
    private final NodeRoster roster;
    private final ReplicatedParts parts;
    private final NodeExchange exchange;
    private final MachineContext context;
    private final Steps steps;
    private long handled;
    private final Farewell farewell;
    private final HandOver handOver;
    private final Presence presence;
    private final LinkChanges links;

    /**
     * A node that does nothing before {@link MembershipInput.Start} or {@link MembershipInput.ContactReached}.
     *
     * @param settings the identity of the node and the parameters of its machines
     * @param ports what the machines need to know of their surroundings
     * @param effects through which it acts
     */
    public NodeMachine(
            NodeSettings settings, NodePorts ports, Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects) {
        this.self = settings.self().node();
        this.effects = effects;
        this.context = new MachineContext(settings, ports, effects);
        this.steps = context.steps;
        this.overlay = new NodeOverlay(context, this::onEvent);
        this.gossip = new NodeGossip(context, overlay.membership(), this::onNews);
        this.time = new NodeTime(settings, ports, effects::emit);
        this.roster = new NodeRoster(context, time, gossip::publish, this::carryOut);
        this.farewell = new Farewell(gossip.tree(), roster.roster(), ports.random(), effects);
        this.parts = new ReplicatedParts(
                context,
                time,
                roster.roster(),
                gossip::publish,
                this::carryOut,
                () -> overlay.membership().activeCount() > 0,
                this::handedOver);
        this.handOver = new HandOver(self, parts, ports.links(), effects);
        this.presence = new Presence(context, overlay, gossip, roster, parts, farewell, handOver);
        this.exchange = new NodeExchange(context, time, roster.roster().view(), overlay.membership()::engaged);
        this.links = new LinkChanges(context, overlay, gossip, roster, parts, exchange);
    }

    /** The overlay; not to be changed. */
    public HyParView membership() {
        return overlay.membership();
    }

    /** The broadcast tree; not to be changed. */
    public Plumtree gossip() {
        return gossip.tree();
    }

    /** The members; not to be changed. */
    public RosterReplica roster() {
        return roster.roster();
    }

    /** A replicated state; not to be changed. */
    public <P extends ReplicatedPart> P part(String name, Class<P> type) {
        return parts.part(name, type);
    }

    /** Whether a link to a node is in use: messages are under way with it, or went over it recently. */
    public boolean uses(NodeId peer, long when) {
        return exchange.uses(peer, when);
    }

    /** Whether a node has not acknowledged the messages that were sent to it. */
    public boolean awaitsReceipt(NodeId peer) {
        return exchange.awaitsReceipt(peer);
    }

    /** The utilization of the fullest queue to one address of one node, from 0 to 1. */
    public double fullestQueue() {
        return exchange.fullness();
    }

    /** How many inputs it has handled, not counting messages of the application. */
    public long handled() {
        return handled;
    }

    /** The latest timestamp of this node's hybrid clock. */
    public long latestStamp() {
        return time.stamps().highWater();
    }

    /** Whether the roster and all replicated states have completed a sync with a neighbour. */
    public boolean hasCompared() {
        return roster.roster().hasCompared() && parts.haveCompared();
    }

    /**
     * Handles an event. If one machine fails, the others still get what is meant for them.
     *
     * @param input the event
     * @param when the time, in milliseconds of a clock that never goes back
     * @throws RuntimeException the first failure of a machine: a defect
     */
    public void handle(ProtocolInput input, long when) {
        context.now = when;
        RuntimeException failure = null;
        if (NodeExchange.concerns(input)) {
            // Not a step of its own, for speed: there are many of these inputs, and no other step waits.
            try {
                dispatch(input);
            } catch (RuntimeException e) {
                failure = e;
            }
        } else {
            handled++;
            look();
            steps.add(() -> dispatch(input));
        }
        steps.take(failure);
    }

    private void look() {
        NodeTime.Change change = time.look(context.now);
        if (change == NodeTime.Change.SET_BACK) {
            // The states first, so that a node that learns of the new incarnation from this one finds its services
            // already.
            parts.tell(new PartInput.Reincarnated(time.incarnation(), true), context.now);
            roster.tell(new RosterInput.SetBack(time.incarnation()));
        }
        if (change != NodeTime.Change.NONE) {
            // Which entries are from the future has changed, on this node or on others.
            ReplicaTimer spread = new ReplicaTimer.Spread();
            roster.tell(new RosterInput.TimerFired(new RosterTimer.OfReplica(spread)));
            parts.tell(new ReplicaInput.TimerFired(spread), context.now);
            // Contacts that refused this node because of its clock may accept it now.
            steps.add(presence::seek);
        }
    }

    private void dispatch(ProtocolInput input) {
        if (input instanceof NodeInput.Received received) {
            onReceived(received.from(), received.message());
        } else if (input instanceof ExchangeInput of) {
            exchange.handle(of);
        } else if (input instanceof NodeInput.TimerFired fired) {
            onTimer(fired.timer());
        } else if (input instanceof NodeInput.OfMembership of) {
            presence.handle(of.input());
        } else if (input instanceof NodeInput.Publish publish) {
            gossip.handle(new GossipInput.Publish(publish.topic(), publish.payload(), publish.context()));
        } else if (input instanceof NodeInput.Linked linked) {
            farewell.onLinked(linked.peer().node(), linked.over(), context.now);
            links.linked(linked);
            handOver.linked(linked.peer().node(), context.now);
        } else if (input instanceof NodeInput.Relinked relinked) {
            farewell.onLinked(relinked.peer(), relinked.over(), context.now);
            links.relinked(relinked);
        } else if (input instanceof NodeInput.Unlinked unlinked) {
            farewell.onLost(unlinked.peer(), context.now);
            links.unlinked(unlinked);
            handOver.unlinked(unlinked.peer(), unlinked.loss() == MembershipInput.Loss.PEER_STOPPED, context.now);
        } else if (input instanceof NodeInput.ConnectFailed failed) {
            farewell.onLost(failed.peer(), context.now);
            links.connectFailed(failed);
            handOver.connectFailed(failed.peer(), context.now);
        } else if (input instanceof NodeInput.Relay relay) {
            exchange.relay(relay.route(), relay.packet());
        } else if (input instanceof NodeInput.Moved moved) {
            overlay.handle(new MembershipInput.Moved(moved.address()));
            roster.tell(new RosterInput.Moved(moved.address()));
        } else if (input instanceof NodeInput.Told told) {
            parts.tell(told.commands(), context.now);
        } else if (input instanceof NodeInput.Restored restored) {
            parts.restored(restored, context.now);
        } else if (input instanceof NodeInput.KeepAll) {
            parts.tell(new ReplicaInput.KeepAll(), context.now);
        } else if (input instanceof NodeInput.ContactsTried tried) {
            parts.contactsTried(tried, context.now);
        } else if (input instanceof NodeInput.OfSync of) {
            parts.sync(of, context.now);
        } else if (input instanceof NodeInput.HandOver begin) {
            handOver.begin(begin.timeoutMillis(), context.now);
        } else if (input instanceof NodeInput.ContactFound found) {
            handOver.found(found.contact(), context.now);
        } else if (input instanceof NodeInput.Lifted lifted) {
            parts.tell(new PartInput.MemberChanged(lifted.node()), context.now);
        } else if (input instanceof NodeInput.ClockRead read) {
            time.read(read.node(), read.wallMillis(), read.proven());
        } else if (input instanceof NodeInput.Seek) {
            presence.seek();
        } else if (input instanceof NodeInput.ProbeEnded ended) {
            roster.tell(new RosterInput.ProbeEnded(ended.peer(), ended.reached()));
        } else if (input instanceof NodeInput.Introduced) {
            // This input only makes the node check its clock.
        } else {
            throw new UnhandledCaseException(input);
        }
    }

    private void onTimer(ProtocolTimer timer) {
        if (timer instanceof MembershipTimer of) {
            overlay.handle(new MembershipInput.TimerFired(of));
        } else if (timer instanceof GossipTimer of) {
            gossip.handle(new GossipInput.TimerFired(of));
        } else if (timer instanceof ExchangeTimer of) {
            exchange.handle(new ExchangeInput.TimerFired(of));
        } else if (timer instanceof RosterTimer of) {
            roster.tell(new RosterInput.TimerFired(of));
        } else if (timer instanceof NodeTimer.OfPart of) {
            parts.fired(of, context.now);
        } else if (timer instanceof NodeTimer.WakePart of) {
            parts.woken(of, context.now);
        } else if (timer instanceof RelayTimer of) {
            exchange.fired(of);
        } else if (timer instanceof NodeTimer.HandOver) {
            handOver.tick(context.now);
        } else if (timer instanceof NodeTimer.Farewell) {
            farewell.onTimer(context.now);
        } else {
            throw new UnhandledCaseException(timer);
        }
    }

    private void onReceived(Peer from, ProtocolMessage message) {
        if (message instanceof MessageFrame of) {
            exchange.handle(new ExchangeInput.Received(from.node(), of));
        } else if (message instanceof MembershipMessage of) {
            if (of instanceof MembershipMessage.Disconnect answer) {
                farewell.onAnswer(from.node(), answer, context.now);
            }
            overlay.handle(new MembershipInput.Received(from, of));
        } else if (message instanceof GossipFrame of) {
            gossip.received(from.node(), of);
        } else if (message instanceof ReplicaFrame of) {
            onReplica(from.node(), of);
        } else if (message instanceof RelayMessage of) {
            exchange.received(from.node(), of);
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    private void onReplica(NodeId from, ReplicaFrame frame) {
        if (frame.wallMillis() != 0) {
            time.read(from, frame.wallMillis(), true);
        }
        if (frame.replica().equals(NodeRoster.ROSTER)) {
            roster.tell(new RosterInput.Received(from, frame.message()));
        } else {
            handOver.heard(from, context.now);
            parts.received(from, frame, context.now);
        }
    }

    /** A broadcast for the protocols of this node arrived. */
    private void onNews(Broadcast broadcast) {
        try {
            if (broadcast.topic().equals(NodeRoster.ROSTER)) {
                Optional<RosterBroadcast> news = RosterCodec.decode(broadcast.payload());
                news.ifPresent(of -> roster.tell(new RosterInput.Delivered(broadcast.origin(), of)));
            } else {
                parts.delivered(broadcast, context.now);
            }
        } catch (MalformedInputException e) {
            effects.emit(new NodeOutput.Refused(
                    broadcast.origin(),
                    "a broadcast to " + broadcast.topic() + ": " + e.getMessage(),
                    Refusal.MALFORMED));
        }
    }

    private void handedOver(String part, SyncOutput.HandedOver answer) {
        handOver.answered(part, answer, context.now);
    }

    /** A node was revoked. If it is this one, it keeps running, whatever other nodes do. */
    private void onRevoked(NodeId node) {
        if (!node.equals(self)) {
            MembershipInput refused = new MembershipInput.LinkLost(node, MembershipInput.Loss.REJECTED);
            overlay.tell(refused);
            parts.tell(new PartInput.MemberChanged(node), context.now);
        }
        effects.emit(new NodeOutput.Revoked(node));
    }

    private void onEvent(NodeEvent event) {
        effects.emit(new NodeOutput.Emit(event));
        if (event instanceof PeerUp up) {
            links.neighborUp(up);
        } else if (event instanceof PeerDown down) {
            links.neighborDown(down);
        }
    }

    private void carryOut(RosterOutput output) {
        if (output instanceof RosterOutput.Emit emit) {
            onMemberEvent(emit.event());
        } else if (output instanceof RosterOutput.Met met) {
            overlay.tell(new MembershipInput.Met(met.peer()));
        } else if (output instanceof RosterOutput.Remember remember) {
            overlay.tell(new MembershipInput.Remember(remember.peer()));
        } else if (output instanceof RosterOutput.Forget forget) {
            overlay.tell(new MembershipInput.Forget(forget.node()));
        } else if (output instanceof RosterOutput.KeepTombstones keep) {
            parts.tell(new PartInput.KeepTombstones(keep.keep()), context.now);
        } else if (output instanceof RosterOutput.AdoptIncarnation adopt) {
            time.adopt(adopt.incarnation());
            effects.emit(adopt);
            parts.tell(new PartInput.Reincarnated(adopt.incarnation(), false), context.now);
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void carryOut(PartOutput output) {
        if (output instanceof PartOutput.Emit emit) {
            if (emit.event() instanceof NodeRevoked revoked) {
                onRevoked(revoked.node());
            }
            effects.emit(new NodeOutput.Emit(emit.event()));
        } else if (output instanceof PartOutput.KnownLater known) {
            roster.tell(new RosterInput.KnownLater(known.incarnation()));
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void onMemberEvent(NodeEvent event) {
        effects.emit(new NodeOutput.Emit(event));
        if (event instanceof MemberDown down && down.left()) {
            overlay.tell(new MembershipInput.Left(down.node()));
            steps.add(() -> farewell.proceed(context.now));
        }
        NodeId member = event.subject();
        if (member != null) {
            parts.tell(new PartInput.MemberChanged(member), context.now);
        }
    }
}
