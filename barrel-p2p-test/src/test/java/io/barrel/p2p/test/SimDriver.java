package io.barrel.p2p.test;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.internal.base.clock.ClockSkewReport;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.node.MessageEffects;
import io.barrel.p2p.internal.node.NodeEffects;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.StorageEffects;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.hyparview.MembershipTimer;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.plumtree.MessageId;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies the effects of the state machines of a simulated node. */
record SimDriver(SimNetwork network, SimLinks links, SimNode node) implements NodeEffects {

    @Override
    public void send(NodeId to, ProtocolMessage message) {
        links.send(node, to, message);
    }

    @Override
    public void send(NodeId to, int lane, ProtocolMessage message) {
        links.sendInOrder(node, to, message);
    }

    @Override
    public void connect(Peer peer) {
        links.connect(node, peer);
    }

    @Override
    public void schedule(ProtocolTimer timer, long delayMillis) {
        Object token = new Object();
        node.arm(timer, token);
        fireAt(network.now(node) + delayMillis, timer, token);
    }

    @Override
    public void cancel(ProtocolTimer timer) {
        node.disarm(timer);
    }

    @Override
    public MessageEffects messages() {
        return new SimMessages(network, node);
    }

    @Override
    public StorageEffects storage() {
        return network.disk(node);
    }

    @Override
    public void publish(NodeEvent event) {
        network.listener().event(node.index(), event);
        network.count(event);
    }

    @Override
    public void onNotice(StateNotice notice) {
        network.listener().notified(node.index(), notice);
    }

    @Override
    public void onCommandCompleted(StateCommand command, CommandResult result) {
        network.listener().answered(node.index(), command, result);
    }

    @Override
    public void deliver(MessageId id, Broadcast broadcast) {
        network.listener().delivered(node.index(), broadcast, network.hops());
    }

    @Override
    public void forward(List<GossipMessage.Push> pushes) {
        // Real nodes send requests, outside their state machines.
    }

    @Override
    public void onBroadcastEvicted(NodeId peer) {
        // Simulated nodes report no problems.
    }

    @Override
    public void joinThroughSeed() {
        links.seek(node, network.contactsOf(node), 0, false);
    }

    @Override
    public void joinThroughUnknownSeed() {
        links.joinThroughUnknownSeed(node, network.contactsOf(node));
    }

    @Override
    public void onJoinStatus(JoinStatus status) {
        // Only the synchronization follows it here: a simulated node has no database and no readiness.
    }

    @Override
    public void dialUnknownSeeds() {
        links.dialUnknownSeeds(node, network.contactsOf(node));
    }

    @Override
    public void connectToSeed(List<Peer> except) {
        links.connectToSeed(node, network.contactsOf(node), except);
    }

    @Override
    public void onLeaveCompleted() {
        network.onLeaveAcknowledged(node);
    }

    @Override
    public void probe(Peer peer, boolean keepLink) {
        links.probe(node, peer.node(), keepLink);
    }

    @Override
    public void ping(NodeId peer) {
        links.ping(node, peer);
    }

    @Override
    public void connectOver(Peer peer, Route route, @Nullable String failure) {
        links.relays().connect(node, peer.node(), route);
    }

    @Override
    public void renew(NodeId peer) {
        links.relays().renew(node, peer);
    }

    @Override
    public void abandon(Route route) {
        links.relays().abandon(node, route);
    }

    @Override
    public void onRelayedPacket(Route back, ByteBuffer packet) {
        links.relays().onPacket(node, packet);
    }

    @Override
    public void adoptIncarnation(long incarnation) {
        node.adopt(incarnation);
    }

    @Override
    public void onClockSetBack(long incarnation, long aheadMillis) {
        node.adopt(incarnation);
        links.renew(node);
    }

    @Override
    public void onClockSkew(ClockSkewReport report) {
        network.listener().clocks(node.index(), report);
    }

    @Override
    public void onRevoked(NodeId revoked) {
        links.closeRevoked(node, revoked);
    }

    @Override
    public void onRefused(RefusedUpdate refused) {
        network.listener().refused(node.index(), refused);
    }

    @Override
    public void onViolation(NodeId peer, String detail) {
        // Unlike a real link, a simulated one stays up.
    }

    @Override
    public void onDropped(Dropped dropped) {
        // Simulated nodes have no meters.
    }

    /** The monotonic clock of a suspended machine stands still, which delays its timers. */
    private void fireAt(long due, ProtocolTimer timer, Object token) {
        network.after(
                due - network.now(node),
                () -> network.dispatch(node, () -> {
                    if (network.now(node) < due) {
                        fireAt(due, timer, token);
                    } else {
                        fire(timer, token);
                    }
                }));
    }

    private void fire(ProtocolTimer timer, Object token) {
        if (!node.tryFire(timer, token)) {
            return;
        }
        if (node.nodeMachine() != null) {
            network.input(node, new NodeInput.TimerFired(timer));
        } else if (timer instanceof MembershipTimer membership) {
            network.input(node, new MembershipInput.TimerFired(membership));
        }
    }
}
