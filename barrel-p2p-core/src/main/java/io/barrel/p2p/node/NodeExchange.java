package io.barrel.p2p.node;

import io.barrel.p2p.machine.ProtocolInput;
import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.memory.Memory;
import io.barrel.p2p.messaging.Call;
import io.barrel.p2p.messaging.Exchange;
import io.barrel.p2p.messaging.ExchangeInput;
import io.barrel.p2p.messaging.ExchangeOutput;
import io.barrel.p2p.messaging.ExchangePorts;
import io.barrel.p2p.messaging.ExchangeTimer;
import io.barrel.p2p.messaging.MessageFrame;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.relay.RelayMessage;
import io.barrel.p2p.relay.RelayOutput;
import io.barrel.p2p.relay.RelayPorts;
import io.barrel.p2p.relay.RelayTimer;
import io.barrel.p2p.relay.Relays;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.Route;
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
    private final int mostCasts;
    private final NodeTime time;
    private final Roster roster;
    private final Exchange exchange;
    private final Relays relays;
    private final RelayedCasts casts;
    private boolean begun;

    /**
     * An exchange without messages.
     *
     * @param neighbors the active view
     */
    NodeExchange(
            MachineContext context, NodeTime time, Roster roster, Supplier<? extends Collection<NodeId>> neighbors) {
        this.context = context;
        this.self = context.settings.self().node();
        this.mostCasts = context.settings.relay().castMaxInFlight();
        this.time = time;
        this.roster = roster;
        this.casts = new RelayedCasts(mostCasts);
        this.exchange = new Exchange(
                context.settings.messaging(),
                new OfExchange(),
                new ExchangeEffects(self, context.effects, casts, this::connect, this::enqueue));
        this.relays = new Relays(
                self,
                context.settings.relay(),
                new OfRelays(neighbors),
                context.ports.random(),
                context.effects.nested(this::carryOut));
    }

    /** Whether an input concerns only messages, so that the other protocols need not handle it. */
    static boolean concerns(ProtocolInput input) {
        return input instanceof ExchangeInput
                || input instanceof NodeInput.Relay
                || (input instanceof NodeInput.Received received && isMessage(received.message()))
                || (input instanceof NodeInput.TimerFired fired && fired.timer() instanceof ExchangeTimer);
    }

    private static boolean isMessage(ProtocolMessage message) {
        return message instanceof MessageFrame || message instanceof RelayMessage;
    }

    /** Whether a link to a node is in use: a conversation is active, or packets were relayed over it recently. */
    boolean uses(NodeId peer, long now) {
        return !exchange.isIdle(peer) || relays.uses(peer, now);
    }

    /** Whether a node has not acknowledged what was sent to it. */
    boolean awaitsReceipt(NodeId peer) {
        return exchange.awaitsReceipt(peer);
    }

    /** As {@link Exchange#fullness}. */
    double fullness() {
        return exchange.fullness();
    }

    /** The application sends a message, or one of its handlers has finished. */
    void handle(ExchangeInput input) {
        if (!begun) {
            // This node can send messages to itself.
            begun = true;
            exchange.handle(new ExchangeInput.Linked(self, time.incarnation()), context.now);
        }
        boolean refused = input instanceof ExchangeInput.Submit submit && !admit(submit.call());
        if (refused) {
            return;
        }
        exchange.handle(input, context.now);
        if (input instanceof ExchangeInput.Cancel cancel) {
            casts.ended(cancel.call());
        }
    }

    /** Limits how many messages without a reply may be on their way to a node over others. */
    private boolean admit(Call call) {
        if (call.wantsReply() || call.messages() > 1 || !relays.isRelayed(call.to()) || casts.begin(call)) {
            return true;
        }
        context.effects.emit(new NodeOutput.Dropped(NodeOutput.Dropped.What.CAST));
        context.effects.emit(new ExchangeOutput.CallFailed(
                call,
                MessagingFailure.OVERLOADED,
                mostCasts + " messages are already on their way to it over other nodes"));
        return false;
    }

    /** Another node sent a message about routes, or a packet to pass on. */
    void received(NodeId from, RelayMessage message) {
        try {
            relays.received(from, message, context.now);
        } catch (MalformedInputException e) {
            context.effects.emit(new NodeOutput.Violated(from, String.valueOf(e.getMessage())));
        }
    }

    void relay(Route route, ByteBuffer packet) {
        relays.send(route, packet, context.now);
    }

    /** A node is linked, directly or over others. */
    void linked(NodeId node, long incarnation, @Nullable Route over) {
        relays.linked(node, over, context.now);
        handle(new ExchangeInput.Linked(node, incarnation));
    }

    /** The link to a node was replaced by another. */
    void replaced(NodeId node, long incarnation, @Nullable Route over) {
        relays.linked(node, over, context.now);
        handle(new ExchangeInput.Replaced(node, incarnation));
    }

    void unlinked(NodeId node) {
        relays.unlinked(node, context.now);
        handle(new ExchangeInput.Unlinked(node));
    }

    void connectFailed(NodeId node, boolean refused, String detail) {
        relays.connectFailed(node, refused, detail, context.now);
    }

    void fired(RelayTimer timer) {
        relays.fired(timer, context.now);
    }

    private void connect(NodeId node) {
        if (context.ports.links().isLinked(node)) {
            return;
        }
        if (context.ports.revocations().node(node)) {
            notConnected(node, MessagingFailure.UNREACHABLE, "this node has revoked that node");
            return;
        }
        Optional<Member> member = roster.member(node);
        if (member.isEmpty()) {
            notConnected(node, MessagingFailure.UNKNOWN_NODE, "no member has that name");
            return;
        }
        MemberStatus status = member.get().status();
        if (!status.isPresent()) {
            notConnected(
                    node,
                    MessagingFailure.UNREACHABLE,
                    "the node has been " + status.word() + " since "
                            + member.get().since());
            return;
        }
        relays.connect(new Peer(node, member.get().address()), context.now);
    }

    private void notConnected(NodeId node, MessagingFailure failure, String detail) {
        enqueue(new ExchangeInput.ConnectFailed(node, failure, detail));
    }

    private void carryOut(RelayOutput output) {
        if (output instanceof RelayOutput.Unreachable unreachable) {
            notConnected(
                    unreachable.node(),
                    MessagingFailure.UNREACHABLE,
                    "the node cannot be reached: " + unreachable.detail());
        } else if (output instanceof RelayOutput.RequestDropped) {
            context.effects.emit(new NodeOutput.Dropped(NodeOutput.Dropped.What.ROUTE_REQUEST));
        } else if (output instanceof RelayOutput.PacketDropped) {
            context.effects.emit(new NodeOutput.Dropped(NodeOutput.Dropped.What.PACKET));
        } else {
            context.effects.emit(output);
        }
    }

    /** Passes an input that results from an effect to the exchange, after that has returned. */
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
        public boolean hasRoom(NodeId peer, int lane) {
            return peer.equals(self) || context.ports.links().hasRoom(peer, lane);
        }

        @Override
        public boolean isCapable(NodeId peer) {
            return context.ports.links().isCapable(peer, Exchange.CAPABILITY);
        }

        /** Messages that go over others are limited one by one. */
        @Override
        public boolean takesRuns(NodeId peer) {
            return peer.equals(self) || (isCapable(peer) && !relays.isRelayed(peer));
        }

        @Override
        public boolean isPresent(NodeId peer) {
            return present(peer).isPresent();
        }

        @Override
        public boolean handles(String address) {
            return context.ports.handles().test(address);
        }

        @Override
        public Memory memory() {
            return context.ports.memory();
        }
    }

    private final class OfRelays implements RelayPorts {

        private final Supplier<? extends Collection<NodeId>> neighbors;

        OfRelays(Supplier<? extends Collection<NodeId>> neighbors) {
            this.neighbors = neighbors;
        }

        @Override
        public boolean isLinked(NodeId node) {
            return context.ports.links().isDirect(node);
        }

        @Override
        public Collection<NodeId> neighbors() {
            return List.copyOf(neighbors.get());
        }

        @Override
        public int lanes() {
            return context.ports.links().lanes();
        }

        @Override
        public boolean hasRoom(NodeId node, int lane) {
            return context.ports.links().hasRoom(node, lane);
        }

        @Override
        public Optional<Peer> member(NodeId node) {
            return present(node).map(of -> new Peer(node, of.address()));
        }
    }
}
