package io.barrel.p2p.internal.node;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.NodeRevoked;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.internal.base.clock.NodeClock;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.ProtocolInput;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.internal.protocol.hyparview.HyParView;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage;
import io.barrel.p2p.internal.protocol.hyparview.MembershipTimer;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipTimer;
import io.barrel.p2p.internal.protocol.plumtree.Plumtree;
import io.barrel.p2p.internal.protocol.relay.RelayMessage;
import io.barrel.p2p.internal.protocol.relay.RelayTimer;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.ReplicatedState;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.SyncInput;
import io.barrel.p2p.internal.protocol.replica.SyncOutput;
import io.barrel.p2p.internal.protocol.rpc.ExchangeInput;
import io.barrel.p2p.internal.protocol.rpc.ExchangeTimer;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame;
import io.barrel.p2p.internal.protocol.swim.RosterCodec;
import io.barrel.p2p.internal.protocol.swim.RosterOutput;
import io.barrel.p2p.internal.protocol.swim.RosterReplica;
import io.barrel.p2p.internal.protocol.swim.RosterTimer;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.eviction.EvictionNotice;
import io.barrel.p2p.internal.state.eviction.EvictionReplica;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;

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
    private final NodeEffects effects;
    private final NodeOverlay overlay;
    private final NodeGossip gossip;
    private final NodeTime time;
    private final ClockWitnesses witnesses;
    private final PauseRecovery recovery;
    private final NodeRoster roster;
    private final ReplicatedStates states;
    private final NodeExchange exchange;
    private final MachineContext context;
    private final StepQueue steps;
    private long handled;
    private final LeaveProtocol leaveProtocol;
    private final HandOverProtocol handOver;
    private final MembershipLifecycle lifecycle;
    private final LinkEventDispatcher links;

    /**
     * Creates a node that does nothing before {@link MembershipInput.Start} or {@link MembershipInput.ContactReached}.
     *
     * @param settings the identity of the node and the parameters of its machines
     * @param ports what the machines need to know of their surroundings
     * @param effects through which the node acts
     */
    public NodeMachine(NodeSettings settings, NodePorts ports, NodeEffects effects) {
        this.self = settings.self().node();
        this.effects = effects;
        this.context = new MachineContext(settings, ports, effects);
        this.steps = context.steps;
        this.overlay = new NodeOverlay(context, () -> roster().view().countPresent(), this::onEvent);
        this.gossip = new NodeGossip(context, overlay.membership(), this::roster, this::onInternalBroadcast);
        this.time = new NodeTime(settings, ports, effects);
        this.roster = new NodeRoster(context, time, this::isDegraded, gossip::publish, this::apply);
        this.leaveProtocol = new LeaveProtocol(gossip.tree(), roster.roster(), ports.random(), effects);
        this.states = new ReplicatedStates(
                context,
                time,
                roster.roster(),
                gossip::publish,
                this::apply,
                () -> overlay.membership().activeCount() > 0,
                this::onHandedOver);
        this.witnesses = new ClockWitnesses(
                context, overlay.membership(), roster.roster().view(), states);
        this.recovery = new PauseRecovery(
                context,
                clock().pauses(),
                membership(),
                roster(),
                states,
                gossip.tree()::isMissingBroadcasts,
                session -> witnesses.ping(session, clock().wallMillis()));
        this.handOver = new HandOverProtocol(self, states, ports.links(), effects);
        this.lifecycle = new MembershipLifecycle(context, overlay, gossip, roster, states, leaveProtocol, handOver);
        this.exchange = new NodeExchange(context, time, roster.roster().view(), overlay.membership()::activeOrPending);
        this.links = new LinkEventDispatcher(context, overlay, gossip.tree(), roster, states, exchange);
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
    public <P extends ReplicatedState> P state(String name, Class<P> type) {
        return states.state(name, type);
    }

    /** Whether a link to a node is in use: messages are in flight, or it has recently carried traffic. */
    public boolean isInUse(NodeId peer, long when) {
        return exchange.isInUse(peer, when) || gossip.tree().isInUse(peer, when);
    }

    /** Whether a node has not acknowledged the messages that were sent to it. */
    public boolean hasUnacked(NodeId peer) {
        return exchange.hasUnacked(peer);
    }

    /** The utilization of the fullest queue to one address of one node, from 0 to 1. */
    public double maxQueueUtilization() {
        return exchange.maxQueueUtilization();
    }

    /** How many inputs this machine has handled, not counting messages of the application. */
    public long handled() {
        return handled;
    }

    /** As {@link JoinMachine#isRefused}. Any thread. */
    public boolean isRefused() {
        return context.join.isRefused();
    }

    /** How far this node is with its start. Any thread. */
    public StartStatus startStatus() {
        return states.start.status();
    }

    /** As {@link NodeInput.RegistryRead#defersWork}. Any thread. */
    public boolean defersWork() {
        return context.join.defersWork();
    }

    /** Whether this node has finished its start, and has other members that could take over its work. */
    public boolean isReplaceable() {
        return states.peerCount() > 0 && !states.isStarting();
    }

    /** The time of this node. */
    public NodeClock clock() {
        return time.clock();
    }

    /** The latest timestamp of this node's hybrid clock. */
    public long latestTimestamp() {
        return time.hybridClock().highWater();
    }

    /** Whether the roster, the services and the revocations have completed a sync with a neighbour. */
    public boolean hasCompletedSync() {
        return roster.roster().hasCompletedSync() && states.haveCompletedSync();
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
        if (NodeExchange.isMessagingInput(input)) {
            // Not a step of its own, for speed: there are many of these inputs, and no other step waits.
            try {
                dispatch(input);
            } catch (RuntimeException e) {
                failure = e;
            }
        } else {
            if (handled++ == 0 && context.settings.withRoster()) {
                recovery.scheduleHeartbeat();
            }
            checkClock(input);
        }
        steps.drain(failure);
    }

    /** The last event took until that time. A driver in virtual time need not report this. */
    public void onHandled(long when) {
        context.load.onWork(context.now, when);
    }

    private boolean isDegraded() {
        return clock().pauses().health().isDegraded() || states.isStarting();
    }

    /** Enqueues what follows from a pause or a step of the clock, and then the input. */
    private void checkClock(ProtocolInput input) {
        NodeTime.Change change = time.check(input, context.now, witnesses);
        recovery.beforeInput();
        if (time.shouldAsk(context.now)) {
            steps.add(() -> witnesses.ask(time.clock().wallMillis()));
        }
        if (change == NodeTime.Change.NONE) {
            steps.add(() -> dispatch(input));
            return;
        }
        if (change != NodeTime.Change.SET_BACK) {
            // Jobs and reminders learn of lost seats before they see the time.
            states.enqueue(ClaimReplica.NAME, new StateInput.WakeUp(), context.now);
        }
        steps.add(() -> {
            onClockChanged(change);
            steps.add(() -> dispatch(input));
        });
    }

    private void onClockChanged(NodeTime.Change change) {
        if (change == NodeTime.Change.SET_BACK) {
            // The states get the new incarnation before the roster, so that a peer that learns of the incarnation finds
            // this node's services already there.
            long incarnation = time.incarnation();
            states.enqueue(new StateInput.IncarnationChanged(incarnation, true), context.now);
            roster.enqueue(replica -> replica.onClockSetBack(incarnation));
        }
        // Start anti-entropy. After a pause, entries were missed. After a step of the clock, other entries count as
        // being from the future, on this node or on others.
        ReplicaTimer spread = new ReplicaTimer.Propagate();
        states.enqueue(new ReplicaInput.TimerFired(spread), context.now);
        states.retryDeferred();
        if (change != NodeTime.Change.RESUMED) {
            roster.enqueue(replica -> replica.onTimer(new RosterTimer.OfReplica(spread)));
            // Contacts that refused this node because of its clock may accept it now.
            steps.add(lifecycle::rejoinIfIsolated);
        }
    }

    private void dispatch(ProtocolInput input) {
        if (input instanceof NodeInput.Received received) {
            onReceived(received.from(), received.message());
        } else if (input instanceof ExchangeInput exchangeInput) {
            exchange.handle(exchangeInput);
        } else if (input instanceof NodeInput.TimerFired fired) {
            onTimer(fired.timer());
        } else if (input instanceof NodeInput.OfMembership membershipInput) {
            lifecycle.handle(membershipInput.input());
        } else if (input instanceof NodeInput.Publish publish) {
            gossip.tree().publish(publish.topic(), publish.payload(), publish.context(), context.now);
        } else if (input instanceof NodeInput.Forward forward) {
            gossip.onReceived(forward.from(), new GossipFrame(GossipFrame.NO_EDGE, forward.push()));
        } else if (input instanceof NodeInput.Linked linked) {
            leaveProtocol.onLinked(linked.peer().node(), linked.over(), context.now);
            links.onLinked(linked);
            handOver.onLinked(linked.peer().node(), context.now);
        } else if (input instanceof NodeInput.Relinked relinked) {
            leaveProtocol.onLinked(relinked.peer(), relinked.over(), context.now);
            links.onRelinked(relinked);
            recovery.onLinkChanged(relinked.peer());
        } else if (input instanceof NodeInput.Unlinked unlinked) {
            leaveProtocol.onLost(unlinked.peer());
            recovery.onUnlinked(unlinked);
            links.onUnlinked(unlinked);
            handOver.onUnlinked(unlinked.peer(), unlinked.loss() == MembershipInput.Loss.PEER_STOPPED, context.now);
        } else if (input instanceof NodeInput.ConnectFailed failed) {
            leaveProtocol.onLost(failed.peer());
            links.onConnectFailed(failed);
            handOver.onConnectFailed(failed.peer(), context.now);
        } else if (input instanceof NodeInput.Relay relay) {
            exchange.relay(relay.route(), relay.packet());
        } else if (input instanceof NodeInput.AddressChanged moved) {
            overlay.handle(new MembershipInput.AddressChanged(moved.address()));
            roster.enqueue(replica -> replica.onAddressChanged(moved.address()));
        } else if (input instanceof NodeInput.Execute execute) {
            states.enqueue(execute, context.now);
        } else if (input instanceof NodeInput.Restored restored) {
            states.enqueue(restored.stateName(), new ReplicaInput.Restored(self, restored.entries()), context.now);
        } else if (input instanceof NodeInput.ForeignData data) {
            states.foreignData.close(data);
        } else if (input instanceof NodeInput.RewriteAll) {
            states.enqueue(new ReplicaInput.RewriteAll(), context.now);
        } else if (input instanceof NodeInput.ContactsTried tried) {
            states.onContactsTried(tried, roster().view().count(MemberStatus.ALIVE));
        } else if (input instanceof NodeInput.RegistryRead facts) {
            states.onRegistryRead(facts);
        } else if (input instanceof NodeInput.PodsListed listed) {
            states.start.onReadyPods(listed);
        } else if (input instanceof NodeInput.DialRefused refused) {
            states.start.onDialRefused(refused.caller());
        } else if (input instanceof NodeInput.Departing) {
            states.recorder.onDeparting();
            states.reachability.onDeparting();
        } else if (input instanceof NodeInput.LastNeighbourEnded) {
            states.reachability.onLastNeighbourEnded();
        } else if (input instanceof NodeInput.StepAside aside) {
            states.enqueue(ClaimReplica.NAME, new StateInput.Leaving(), context.now);
            roster.enqueue(replica -> replica.onHigherIncarnation(aside.incarnation() - 1));
        } else if (input instanceof NodeInput.Displaced verdict) {
            states.setDisplaced(verdict.displaced());
            if (!verdict.displaced() && !membership().hasLeft()) {
                states.enqueue(ClaimReplica.NAME, new SyncInput.Started(), context.now);
            }
        } else if (input instanceof NodeInput.OfSync syncInput) {
            states.enqueue(syncInput.stateName(), syncInput.input(), context.now);
        } else if (input instanceof NodeInput.HandOver begin) {
            handOver.begin(begin.timeoutMillis(), context.now);
        } else if (input instanceof NodeInput.ContactFound found) {
            handOver.onContactFound(found.contact(), context.now);
        } else if (input instanceof NodeInput.RevocationLifted lifted) {
            states.enqueue(new StateInput.MemberChanged(lifted.node()), context.now);
        } else if (input instanceof NodeInput.SeekContact) {
            lifecycle.rejoinIfIsolated();
        } else if (input instanceof NodeInput.TimeoutExtended) {
            recovery.onTimeoutExtended();
        } else if (input instanceof NodeInput.ProbeEnded ended) {
            roster.enqueue(replica -> replica.onProbeEnded(ended.peer(), ended.reached()));
        } else if (input instanceof NodeInput.CheckClock
                || input instanceof NodeInput.ClockRead
                || input instanceof NodeInput.DatabaseClockRead) {
            // checkClock has handled these inputs.
        } else {
            throw new UnhandledCaseException(input);
        }
    }

    private void onTimer(ProtocolTimer timer) {
        if (timer instanceof MembershipTimer membershipTimer) {
            overlay.handle(new MembershipInput.TimerFired(membershipTimer));
        } else if (timer instanceof GossipTimer gossipTimer) {
            gossip.tree().onTimer(gossipTimer, context.now);
        } else if (timer instanceof ExchangeTimer exchangeTimer) {
            exchange.handle(new ExchangeInput.TimerFired(exchangeTimer));
        } else if (timer instanceof RosterTimer rosterTimer) {
            roster.enqueue(replica -> replica.onTimer(rosterTimer));
        } else if (timer instanceof NodeTimer.OfState stateTimer) {
            states.enqueue(stateTimer.stateName(), new ReplicaInput.TimerFired(stateTimer.timer()), context.now);
        } else if (timer instanceof NodeTimer.WakeState wake) {
            states.enqueue(wake.stateName(), new StateInput.WakeUp(), context.now);
        } else if (timer instanceof RelayTimer relayTimer) {
            exchange.onTimer(relayTimer);
        } else if (timer instanceof NodeTimer.Heartbeat) {
            recovery.scheduleHeartbeat();
            states.reviewJoin();
            states.enqueue(EvictionReplica.NAME, new StateInput.Notified(new EvictionNotice.Heartbeat()), context.now);
            states.foreignData.onHeartbeat(membership().activeCount() > 0);
        } else if (timer instanceof NodeTimer.HandOver) {
            handOver.tick(context.now);
        } else if (timer instanceof NodeTimer.Leave) {
            leaveProtocol.onTimer(context.now);
        } else {
            throw new UnhandledCaseException(timer);
        }
    }

    private void onReceived(Peer from, ProtocolMessage message) {
        if (message instanceof MessageFrame frame) {
            exchange.handle(new ExchangeInput.Received(from.node(), frame));
        } else if (message instanceof MembershipMessage membershipMessage) {
            if (membershipMessage instanceof MembershipMessage.Disconnect response) {
                leaveProtocol.onResponse(from.node(), response, context.now);
            }
            overlay.handle(new MembershipInput.Received(from, membershipMessage));
        } else if (message instanceof GossipFrame frame) {
            gossip.onReceived(from.node(), frame);
        } else if (message instanceof ReplicaFrame frame) {
            onReplica(from.node(), frame);
        } else if (message instanceof RelayMessage relayMessage) {
            exchange.onReceived(from.node(), relayMessage);
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    private void onReplica(NodeId from, ReplicaFrame frame) {
        if (frame.replica().equals(NodeRoster.ROSTER)) {
            roster.enqueue(replica -> replica.onReceived(from, frame.message()));
            recovery.onRosterFrame(from, frame);
        } else {
            handOver.onSyncMessage(from, context.now);
            states.enqueue(
                    frame.replica(), new ReplicaInput.Received(from, frame.message(), frame.state()), context.now);
        }
    }

    /** A broadcast for the protocols of this node arrived. */
    private void onInternalBroadcast(Broadcast broadcast) {
        try {
            if (broadcast.topic().equals(NodeRoster.ROSTER)) {
                RosterCodec.decode(broadcast.payload())
                        .ifPresent(
                                update -> roster.enqueue(replica -> replica.onDelivered(broadcast.origin(), update)));
            } else {
                states.onBroadcast(broadcast, context.now);
            }
        } catch (MalformedInputException e) {
            effects.onRefused(new RefusedUpdate(
                    broadcast.origin(),
                    "a broadcast to " + broadcast.topic() + ": " + e.getMessage(),
                    Refusal.MALFORMED));
        }
    }

    private void onHandedOver(String stateName, SyncOutput.HandedOver response) {
        handOver.onStateHandedOver(stateName, response, context.now);
    }

    /**
     * Drops a revoked node from the overlay. If this node is the revoked one, it keeps running, whatever other nodes
     * do.
     */
    private void onRevoked(NodeId node) {
        if (!node.equals(self)) {
            MembershipInput refused = new MembershipInput.LinkLost(node, MembershipInput.Loss.REJECTED);
            overlay.enqueue(refused);
            states.enqueue(new StateInput.MemberChanged(node), context.now);
        }
        effects.onRevoked(node);
    }

    private void onEvent(NodeEvent event) {
        effects.publish(event);
        if (event instanceof PeerUp up) {
            links.onNeighbourUp(up);
            recovery.onLinkChanged(up.node());
        } else if (event instanceof PeerDown down) {
            links.onNeighbourDown(down);
            states.reachability.onNeighbourDown(down);
            recovery.onLinkChanged(down.node());
        }
    }

    private void apply(RosterOutput output) {
        if (output instanceof RosterOutput.Emit emit) {
            onMemberEvent(emit.event());
        } else if (output instanceof RosterOutput.MemberReached reached) {
            overlay.enqueue(new MembershipInput.MemberReached(reached.peer()));
        } else if (output instanceof RosterOutput.Remember remember) {
            overlay.enqueue(new MembershipInput.TrackLost(remember.peer()));
            onRosterChanged(remember.peer().node());
        } else if (output instanceof RosterOutput.Forget forget) {
            overlay.enqueue(new MembershipInput.UntrackLost(forget.node()));
            onRosterChanged(forget.node());
        } else if (output instanceof RosterOutput.KeepTombstones keep) {
            states.enqueue(new StateInput.KeepTombstones(keep.keep()), context.now);
        } else if (output instanceof RosterOutput.AdoptIncarnation adopt) {
            time.adopt(adopt.incarnation());
            effects.adoptIncarnation(adopt.incarnation());
            states.enqueue(new StateInput.IncarnationChanged(adopt.incarnation(), false), context.now);
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void onRosterChanged(NodeId node) {
        states.onRosterChanged(
                node, roster().view().member(node).orElse(null), time.clock().millis());
    }

    private void apply(StateOutput output) {
        if (output instanceof StateOutput.Emit emit) {
            if (emit.event() instanceof NodeRevoked revoked) {
                onRevoked(revoked.node());
            }
            effects.publish(emit.event());
        } else if (output instanceof StateOutput.LaterIncarnationSeen known) {
            roster.enqueue(replica -> replica.onHigherIncarnation(known.incarnation()));
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void onMemberEvent(NodeEvent event) {
        effects.publish(event);
        gossip.onMemberEvent(event);
        if (event instanceof MemberDown down && down.left()) {
            overlay.enqueue(new MembershipInput.Left(down.node()));
            steps.add(leaveProtocol::proceed);
        } else if (event instanceof MemberDown down) {
            steps.add(() -> exchange.onMemberDead(down.node()));
            states.onMemberDead(roster().liveness(down.node()));
        } else if (event instanceof MemberUp up) {
            steps.add(() -> offerToOverlay(up.node()));
        }
        if (event instanceof MemberUp || event instanceof MemberDown) {
            steps.add(states.recorder::onMembersChanged);
        }
        NodeId member = event.subject();
        if (member != null) {
            onRosterChanged(member);
            states.enqueue(new StateInput.MemberChanged(member), context.now);
        }
    }

    private void offerToOverlay(NodeId node) {
        Member member = roster().view().member(node).orElse(null);
        if (member != null && member.status() == MemberStatus.ALIVE) {
            int members = roster().view().count(MemberStatus.ALIVE);
            overlay.handle(new MembershipInput.MemberAlive(new Peer(node, member.address()), members));
        }
    }
}
