package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.protocol.ProtocolInput;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.relay.RelayEffects;
import io.barrel.p2p.internal.protocol.relay.RelayManager;
import io.barrel.p2p.internal.protocol.relay.RelayMessage;
import io.barrel.p2p.internal.protocol.relay.RelayPorts;
import io.barrel.p2p.internal.protocol.relay.RelayTimer;
import io.barrel.p2p.internal.protocol.rpc.Exchange;
import io.barrel.p2p.internal.protocol.rpc.ExchangeInput;
import io.barrel.p2p.internal.protocol.rpc.ExchangeOutput;
import io.barrel.p2p.internal.protocol.rpc.ExchangePorts;
import io.barrel.p2p.internal.protocol.rpc.ExchangeTimer;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame;
import io.barrel.p2p.internal.protocol.rpc.OutboundCall;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects messages to any member with the other protocols of a node, and finds the links they need: direct ones, or
 * over other nodes.
 */
final class NodeExchange {

    private final MachineContext context;
    private final NodeId self;
    private final int maxCasts;
    private final NodeTime time;
    private final Roster roster;
    private final Exchange exchange;
    private final RelayManager relays;
    private final RelayedCastLimiter casts;
    private boolean started;

    /** Whether the call that is being submitted {@linkplain OutboundCall#reachesLeftMember reaches a left member}. */
    private boolean dialsLeftMember;

    /**
     * Creates an exchange without messages.
     *
     * @param neighbours the active view
     */
    NodeExchange(
            MachineContext context, NodeTime time, Roster roster, Supplier<? extends Collection<NodeId>> neighbours) {
        this.context = context;
        this.self = context.settings.self().node();
        this.maxCasts = context.settings.relay().castMaxInFlight();
        this.time = time;
        this.roster = roster;
        this.casts = new RelayedCastLimiter(maxCasts);
        this.exchange = new Exchange(
                context.settings.messaging(),
                new OfExchange(),
                new ExchangeEffects(self, context.effects, casts, this::connect, this::enqueue));
        this.relays = new RelayManager(
                self,
                context.settings.relay(),
                new OfRelays(neighbours),
                context.ports.random(),
                context.effects,
                this::onUnreachable);
    }

    /** Whether an input concerns only messages, so that the other protocols need not handle it. */
    static boolean isMessagingInput(ProtocolInput input) {
        return input instanceof ExchangeInput
                || input instanceof NodeInput.Relay
                || (input instanceof NodeInput.Received received && isMessage(received.message()))
                || (input instanceof NodeInput.TimerFired fired && fired.timer() instanceof ExchangeTimer);
    }

    private static boolean isMessage(ProtocolMessage message) {
        return message instanceof MessageFrame || message instanceof RelayMessage;
    }

    /** Whether a link to a node is in use: a conversation is active, or packets were relayed over it recently. */
    boolean isInUse(NodeId peer, long now) {
        return !exchange.isIdle(peer) || relays.isInUse(peer, now);
    }

    /** Whether a node has not acknowledged what was sent to it. */
    boolean hasUnacked(NodeId peer) {
        return exchange.hasUnacked(peer);
    }

    /** As {@link Exchange#maxQueueUtilization}. */
    double maxQueueUtilization() {
        return exchange.maxQueueUtilization();
    }

    /** The application sends a message, or one of its handlers has finished. */
    void handle(ExchangeInput input) {
        if (!started) {
            // Link this node to itself, so that it can send messages to itself.
            started = true;
            exchange.handle(new ExchangeInput.Linked(self, time.incarnation()), context.now);
        }
        boolean refused = input instanceof ExchangeInput.Submit submit && !admit(submit.call());
        if (refused) {
            return;
        }
        dialsLeftMember =
                input instanceof ExchangeInput.Submit submit && submit.call().reachesLeftMember();
        exchange.handle(input, context.now);
        dialsLeftMember = false;
        if (input instanceof ExchangeInput.Cancel cancel) {
            casts.release(cancel.call());
        }
    }

    /** Limits how many messages without a reply may be in flight to a node over relays. */
    private boolean admit(OutboundCall call) {
        if (call.wantsReply() || call.messageCount() > 1 || !relays.isRelayed(call.to()) || casts.tryAcquire(call)) {
            return true;
        }
        context.effects.onDropped(RelayEffects.Dropped.CAST);
        String detail = maxCasts + " messages are already being relayed to it through other nodes";
        context.effects
                .messages()
                .onCallFailed(new ExchangeOutput.CallFailed(call, MessagingFailure.OVERLOADED, detail));
        return false;
    }

    /** Another node sent a message about routes, or a packet to pass on. */
    void onReceived(NodeId from, RelayMessage message) {
        try {
            relays.onReceived(from, message, context.now);
        } catch (MalformedInputException e) {
            context.effects.onViolation(from, String.valueOf(e.getMessage()));
        }
    }

    void relay(Route route, ByteBuffer packet) {
        relays.send(route, packet, context.now);
    }

    /** A node is linked, directly or over others. */
    void onLinked(NodeId node, long incarnation, @Nullable Route over) {
        relays.onLinked(node, over);
        handle(new ExchangeInput.Linked(node, incarnation));
    }

    /** The link to a node was replaced by another. */
    void onLinkReplaced(NodeId node, long incarnation, @Nullable Route over) {
        relays.onLinked(node, over);
        handle(new ExchangeInput.LinkReplaced(node, incarnation));
    }

    void onUnlinked(NodeId node) {
        relays.onUnlinked(node);
        handle(new ExchangeInput.Unlinked(node));
    }

    void onConnectFailed(NodeId node, boolean refused, String detail) {
        relays.onConnectFailed(node, refused, detail, context.now);
    }

    /** Fails the calls that wait for a link to a member that is dead now, instead of searching for a route to it. */
    void onMemberDead(NodeId node) {
        relays.abandon(node, "it is dead");
    }

    void onTimer(RelayTimer timer) {
        relays.onTimer(timer, context.now);
    }

    private void connect(NodeId node) {
        if (context.ports.links().isLinked(node)) {
            return;
        }
        if (context.ports.revocations().isNodeRevoked(node)) {
            failConnect(node, MessagingFailure.UNREACHABLE, "this node has revoked that node");
            return;
        }
        Optional<Member> member = roster.member(node);
        if (member.isEmpty()) {
            failConnect(node, MessagingFailure.UNKNOWN_NODE, "no member has that name");
            return;
        }
        MemberStatus status = member.get().status();
        if (!status.isPresent() && !(status == MemberStatus.LEFT && dialsLeftMember)) {
            failConnect(
                    node,
                    MessagingFailure.UNREACHABLE,
                    (status == MemberStatus.LEFT ? "the node left at " : "the node has been dead since ")
                            + member.get().since());
            return;
        }
        relays.connect(new Peer(node, member.get().address()), context.now);
    }

    private void failConnect(NodeId node, MessagingFailure failure, String detail) {
        enqueue(new ExchangeInput.ConnectFailed(node, failure, detail));
    }

    private void onUnreachable(NodeId node, String detail) {
        failConnect(node, MessagingFailure.UNREACHABLE, "the node cannot be reached: " + detail);
    }

    /** Passes an input that results from an effect to the exchange, once the exchange has returned. */
    private void enqueue(ExchangeInput input) {
        context.steps.add(() -> exchange.handle(input, context.now));
    }

    private Optional<Member> present(NodeId node) {
        return roster.member(node).filter(member -> member.status().isPresent());
    }

    private final class OfExchange implements ExchangePorts {

        @Override
        public int lanes() {
            return context.ports.links().lanes();
        }

        @Override
        public boolean isWritable(NodeId peer, int lane) {
            return peer.equals(self) || context.ports.links().isWritable(peer, lane);
        }

        @Override
        public boolean canRetransmit(NodeId peer) {
            return context.ports.links().isLinked(peer);
        }

        /** A relayed link takes no batches, because relayed messages are limited one by one. */
        @Override
        public boolean acceptsBatches(NodeId peer) {
            return peer.equals(self) || (context.ports.links().isLinked(peer) && !relays.isRelayed(peer));
        }

        @Override
        public boolean isPresent(NodeId peer) {
            return present(peer).isPresent();
        }

        @Override
        public boolean hasHandler(String address) {
            return context.ports.handles().test(address);
        }

        @Override
        public NodeMemory memory() {
            return context.ports.memory();
        }
    }

    private final class OfRelays implements RelayPorts {

        private final Supplier<? extends Collection<NodeId>> neighbours;

        OfRelays(Supplier<? extends Collection<NodeId>> neighbours) {
            this.neighbours = neighbours;
        }

        @Override
        public boolean isLinked(NodeId node) {
            return context.ports.links().isDirect(node);
        }

        @Override
        public Collection<NodeId> neighbours() {
            return List.copyOf(neighbours.get());
        }

        @Override
        public int lanes() {
            return context.ports.links().lanes();
        }

        @Override
        public boolean isWritable(NodeId node, int lane) {
            return context.ports.links().isWritable(node, lane);
        }

        @Override
        public Optional<Peer> member(NodeId node) {
            return present(node).map(member -> new Peer(node, member.address()));
        }
    }
}
