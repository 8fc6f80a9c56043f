package io.barrel.p2p.test;

import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.node.NodeInput;
import io.barrel.p2p.relay.RelayOutput;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Route;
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
    private static final int REPEAT = 500;

    private static final int REPEATS = 3;

    private final SimNetwork network;
    private final SimLinks links;
    private final SimPaths paths;
    private final Map<Long, Flight> flights = new HashMap<>();
    private final Map<Direction, Deque<Flight>> waiting = new HashMap<>();
    private long last;

    /** One direction of a link. */
    private record Direction(SimLink link, SimNode to) {}

    /** A message in flight. */
    private record Flight(long id, Direction way, int epoch, ProtocolMessage message) {}

    SimRelays(SimNetwork network, SimLinks links, SimPaths paths) {
        this.network = network;
        this.links = links;
        this.paths = paths;
    }

    /** A node needs a link over others. */
    void connect(SimNode node, RelayOutput.ConnectOver connect) {
        NodeId peer = connect.peer().node();
        SimNode to = network.find(peer);
        int incarnation = node.incarnation();
        long due = to == null ? 0 : 3L * connect.route().nodes().size() * paths.way(node, to);
        network.after(
                due,
                () -> network.reach(node, () -> {
                    if (!node.isUp(incarnation)) {
                        return;
                    }
                    if (to != null && node.link(peer) == null && carries(connect.route()) && !links.refuses(node, to)) {
                        establish(node, to, connect.route());
                    }
                    if (to != null && node.link(peer) != null) {
                        network.linked(node, to);
                    } else {
                        network.after(
                                links.dialTimeout(), () -> network.reach(node, () -> links.connectFailed(node, peer)));
                    }
                }));
    }

    private void establish(SimNode node, SimNode to, Route route) {
        SimLink link = new SimLink(node, to, route, network.now());
        node.attach(link);
        to.attach(link);
        network.reach(to, () -> network.linked(to, node));
    }

    /** Whether each node of a route answers and has a link to the next, and the last has no other link to the first. */
    private boolean carries(Route route) {
        List<NodeId> nodes = route.nodes();
        for (int i = 0; i + 1 < nodes.size(); i++) {
            SimNode node = network.find(nodes.get(i));
            SimLink link = node == null ? null : node.link(nodes.get(i + 1));
            if (node == null
                    || link == null
                    || link.isCut()
                    || !link.other(node).answers()) {
                return false;
            }
        }
        SimNode target = network.find(route.target());
        return target != null && target.answers() && target.link(route.origin()) == null;
    }

    /** Dials a node directly that is linked over others. If it answers, the others are no longer needed. */
    void renew(SimNode node, NodeId peer) {
        SimLink link = node.link(peer);
        if (link == null) {
            return;
        }
        SimNode to = link.other(node);
        network.after(3 * paths.way(node, to), () -> {
            if (node.link(peer) == link && !link.isCut() && link.route(node) != null && paths.connects(node, to)) {
                link.becomeDirect();
                network.reach(node, () -> network.relinked(node, to));
                network.reach(to, () -> network.relinked(to, node));
            }
        });
    }

    /** A route no longer works: the link that uses it ends. */
    void abandon(SimNode node, Route route) {
        SimLink link = node.link(route.target());
        if (link != null && route.equals(link.route(node))) {
            network.after(0, () -> {
                if (node.link(route.target()) == link) {
                    links.hangUp(link, node);
                }
            });
        }
    }

    void send(SimLink link, SimNode from, ProtocolMessage message) {
        Direction way = new Direction(link, link.other(from));
        Flight flight = new Flight(++last, way, link.epoch(), message);
        flights.put(flight.id, flight);
        waiting.computeIfAbsent(way, key -> new ArrayDeque<>()).add(flight);
        fly(from, flight, 0);
    }

    private void fly(SimNode from, Flight flight, int repeats) {
        SimLink link = flight.way.link;
        Route route = link.route(from);
        if (route == null || link.isCut() || link.epoch() != flight.epoch || !flights.containsKey(flight.id)) {
            flights.remove(flight.id);
            return;
        }
        if (repeats == REPEATS) {
            links.lose(link);
            return;
        }
        ByteBuffer packet = ByteBuffer.allocate(Long.BYTES).putLong(flight.id).flip();
        network.after(0, () -> network.reach(from, () -> network.input(from, new NodeInput.Relay(route, packet))));
        network.after(REPEAT, () -> fly(from, flight, repeats + 1));
    }

    /** A packet has arrived at the end of its route. */
    void arrived(SimNode node, ByteBuffer packet) {
        Flight flight = flights.get(packet.getLong(packet.position()));
        if (flight == null || flight.way.to != node) {
            return;
        }
        SimLink link = flight.way.link;
        Deque<Flight> before = waiting.getOrDefault(flight.way, new ArrayDeque<>());
        while (!before.isEmpty() && before.element().id <= flight.id) {
            Flight arrived = before.remove();
            flights.remove(arrived.id);
            if (!link.isCut() && link.epoch() == arrived.epoch) {
                network.after(0, () -> network.reach(node, () -> links.receive(link, node, arrived.message)));
            }
        }
    }
}
