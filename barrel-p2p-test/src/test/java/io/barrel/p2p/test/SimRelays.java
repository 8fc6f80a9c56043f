package io.barrel.p2p.test;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Links over other nodes. Their packets pass through the machines of the nodes in between. A packet stands for the
 * message it carries and for all that were sent before it, as if QUIC had repeated those.
 */
final class SimRelays {

    /** How long QUIC waits before it sends again, and how often it does. */
    private static final int RETRANSMIT_MILLIS = 500;

    private static final int MAX_RETRANSMITS = 3;

    private final SimNetwork network;
    private final SimLinks links;
    private final SimPaths paths;
    private final Map<Long, InFlightMessage> flights = new HashMap<>();
    private final Map<Direction, Deque<InFlightMessage>> waiting = new HashMap<>();
    private long last;

    /** One direction of a link. */
    private record Direction(SimLink link, SimNode to) {}

    /** A message in flight. */
    private record InFlightMessage(long id, Direction direction, int epoch, ProtocolMessage message) {}

    SimRelays(SimNetwork network, SimLinks links, SimPaths paths) {
        this.network = network;
        this.links = links;
        this.paths = paths;
    }

    /** A node needs a link over others. */
    void connect(SimNode node, NodeId peer, Route route) {
        SimNode to = network.find(peer);
        long due = to == null ? 0 : 3L * route.nodes().size() * paths.delay(node, to);
        network.after(due, node, () -> {
            if (to != null && node.link(peer) == null && isUsable(route) && !links.refuses(node, to)) {
                establish(node, to, route);
            }
            if (to != null && node.link(peer) != null) {
                network.linked(node, to);
            } else {
                network.after(links.dialTimeout(), () -> network.dispatch(node, () -> links.connectFailed(node, peer)));
            }
        });
    }

    private void establish(SimNode node, SimNode to, Route route) {
        SimLink link = new SimLink(node, to, route, network.now());
        node.attach(link);
        to.attach(link);
        network.dispatch(to, () -> network.linked(to, node));
    }

    /** Whether each node of a route answers and has a link to the next, and the last has no other link to the first. */
    private boolean isUsable(Route route) {
        List<NodeId> nodes = route.nodes();
        for (int i = 0; i + 1 < nodes.size(); i++) {
            SimNode node = network.find(nodes.get(i));
            SimLink link = node == null ? null : node.link(nodes.get(i + 1));
            if (node == null
                    || link == null
                    || link.isCut()
                    || !link.other(node).isResponsive()) {
                return false;
            }
        }
        SimNode target = network.find(route.target());
        return target != null && target.isResponsive() && target.link(route.origin()) == null;
    }

    /** Dials a node directly that is linked over others. If it answers, the others are no longer needed. */
    void renew(SimNode node, NodeId peer) {
        SimLink link = node.link(peer);
        if (link == null) {
            return;
        }
        SimNode to = link.other(node);
        network.after(3 * paths.delay(node, to), () -> {
            if (node.link(peer) == link && !link.isCut() && link.route(node) != null && paths.canConnect(node, to)) {
                link.becomeDirect();
                network.dispatch(node, () -> network.relinked(node, to));
                network.dispatch(to, () -> network.relinked(to, node));
            }
        });
    }

    /** A route no longer works: the link that uses it ends. */
    void abandon(SimNode node, Route route) {
        SimLink link = node.link(route.target());
        if (link != null && route.equals(link.route(node))) {
            network.after(0, () -> {
                if (node.link(route.target()) == link) {
                    links.closeIdle(link, node);
                }
            });
        }
    }

    void send(SimLink link, SimNode from, ProtocolMessage message) {
        Direction direction = new Direction(link, link.other(from));
        InFlightMessage flight = new InFlightMessage(++last, direction, link.epoch(), message);
        flights.put(flight.id, flight);
        waiting.computeIfAbsent(direction, key -> new ArrayDeque<>()).add(flight);
        transmit(from, flight, 0);
    }

    private void transmit(SimNode from, InFlightMessage flight, int retransmits) {
        SimLink link = flight.direction.link;
        Route route = link.route(from);
        if (route == null || link.isCut() || link.epoch() != flight.epoch || !flights.containsKey(flight.id)) {
            flights.remove(flight.id);
            return;
        }
        if (retransmits == MAX_RETRANSMITS) {
            links.lose(link);
            return;
        }
        ByteBuffer packet = ByteBuffer.allocate(Long.BYTES).putLong(flight.id).flip();
        network.after(0, () -> network.dispatch(from, () -> network.input(from, new NodeInput.Relay(route, packet))));
        network.after(RETRANSMIT_MILLIS, () -> transmit(from, flight, retransmits + 1));
    }

    /** A packet has arrived at the end of its route. */
    void onPacket(SimNode node, ByteBuffer packet) {
        InFlightMessage flight = flights.get(packet.getLong(packet.position()));
        if (flight == null || flight.direction.to != node) {
            return;
        }
        SimLink link = flight.direction.link;
        Deque<InFlightMessage> before = waiting.getOrDefault(flight.direction, new ArrayDeque<>());
        while (!before.isEmpty() && before.element().id <= flight.id) {
            InFlightMessage arrived = before.remove();
            flights.remove(arrived.id);
            if (!link.isCut() && link.epoch() == arrived.epoch) {
                network.after(0, () -> network.dispatch(node, () -> links.receive(link, node, arrived.message)));
            }
        }
    }
}
