package io.barrel.p2p.test;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.NodeOutput;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.ProtocolOutput;
import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.hyparview.MembershipOutput;
import io.barrel.p2p.internal.protocol.hyparview.MembershipTimer;
import io.barrel.p2p.internal.protocol.relay.RelayOutput;
import io.barrel.p2p.internal.protocol.replica.SyncOutput;
import io.barrel.p2p.internal.protocol.rpc.ExchangeOutput;
import io.barrel.p2p.internal.protocol.swim.RosterOutput;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Applies the outputs of the state machines of simulated nodes. */
final class SimOutputs {

    private final SimNetwork network;
    private final SimLinks links;
    private final Map<DownReason, Integer> downs = new EnumMap<>(DownReason.class);
    private final SimMessages messages;
    private final Map<Integer, SimDisk> disks = new HashMap<>();
    private BiConsumer<SimNode, ProtocolOutput> listener = (node, output) -> {};

    SimOutputs(SimNetwork network, SimLinks links) {
        this.network = network;
        this.links = links;
        this.messages = new SimMessages(network);
    }

    SimMessages messages() {
        return messages;
    }

    /** The disk of a node, which outlives its processes. */
    SimDisk disk(SimNode node) {
        return disks.computeIfAbsent(node.index(), index -> new SimDisk(network, node));
    }

    void listen(BiConsumer<SimNode, ProtocolOutput> newListener) {
        listener = newListener;
    }

    int downs(DownReason reason) {
        return downs.getOrDefault(reason, 0);
    }

    /** The effects of the machines of a node. */
    Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects(SimNode node) {
        return new Effects<>() {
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
                fireAt(network.now(node) + delayMillis, node, timer, token);
            }

            @Override
            public void cancel(ProtocolTimer timer) {
                node.disarm(timer);
            }

            @Override
            public void emit(ProtocolOutput output) {
                apply(node, output);
            }
        };
    }

    void apply(SimNode node, ProtocolOutput output) {
        if (output instanceof ExchangeOutput of) {
            messages.apply(node, of);
        } else if (output instanceof RelayOutput.ConnectOver connect) {
            links.relays().connect(node, connect);
        } else if (output instanceof RelayOutput.Renew renew) {
            links.relays().renew(node, renew.node());
        } else if (output instanceof RelayOutput.Abandon abandon) {
            links.relays().abandon(node, abandon.route());
        } else if (output instanceof RelayOutput.Arrived arrived) {
            links.relays().onPacket(node, arrived.packet());
        } else if (output instanceof MembershipOutput.Emit emit) {
            count(emit.event());
        } else if (output instanceof RosterOutput.Probe probe) {
            links.probe(node, probe.peer().node(), probe.keepLink());
        } else if (output instanceof RosterOutput.Ping ping) {
            links.ping(node, ping.node());
        } else if (output instanceof NodeOutput.LeaveCompleted) {
            network.onLeaveAcknowledged(node);
        } else if (output instanceof MembershipOutput.SeekContact) {
            links.seek(node, network.contactsOf(node), 0, false);
        } else if (output instanceof MembershipOutput.SeekUnknownContact) {
            links.seekUnknownContact(node, network.contactsOf(node));
        } else if (output instanceof SyncOutput.TryContacts) {
            links.tryContacts(node, network.contactsOf(node));
        } else if (output instanceof NodeOutput.FindContact find) {
            links.findContact(node, network.contactsOf(node), find.except());
        } else if (output instanceof NodeOutput.SyncEvent of) {
            disk(node).apply(of);
            listener.accept(node, output);
        } else if (output instanceof NodeOutput.HandedOver) {
            network.onHandedOver(node);
            listener.accept(node, output);
        } else if (output instanceof RosterOutput.AdoptIncarnation adopt) {
            node.adopt(adopt.incarnation());
        } else if (output instanceof NodeOutput.ClockSetBack setBack) {
            node.adopt(setBack.incarnation());
            links.renew(node);
        } else if (output instanceof NodeOutput.Persist keep) {
            disk(node).enqueue(keep);
        } else if (output instanceof NodeOutput.Revoked revoked) {
            links.closeRevoked(node, revoked.node());
        } else {
            listener.accept(node, output);
            if (output instanceof NodeOutput.Emit emit) {
                count(emit.event());
            }
        }
    }

    /** The monotonic clock of a suspended machine stands still, which delays its timers. */
    private void fireAt(long due, SimNode node, ProtocolTimer timer, Object token) {
        network.after(
                due - network.now(node),
                () -> network.dispatch(node, () -> {
                    if (network.now(node) < due) {
                        fireAt(due, node, timer, token);
                    } else {
                        fire(node, timer, token);
                    }
                }));
    }

    private void fire(SimNode node, ProtocolTimer timer, Object token) {
        if (!node.tryFire(timer, token)) {
            return;
        }
        if (node.nodeMachine() != null) {
            network.input(node, new NodeInput.TimerFired(timer));
        } else if (timer instanceof MembershipTimer of) {
            network.input(node, new MembershipInput.TimerFired(of));
        }
    }

    private void count(NodeEvent event) {
        if (event instanceof PeerDown down) {
            downs.merge(down.reason(), 1, Integer::sum);
        }
    }
}
