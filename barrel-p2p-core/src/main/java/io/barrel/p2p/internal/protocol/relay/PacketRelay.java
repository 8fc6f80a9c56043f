package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Forwards source-routed packets. Each packet names its whole route, so a relay keeps no state of the nodes it relays
 * for, except when it last did.
 */
final class PacketRelay {

    /** How long a link counts as used after a packet of another node was forwarded over it, in milliseconds. */
    static final long IN_USE_MILLIS = 60_000;

    private final NodeId self;
    private final RelayPorts ports;
    private final RelayEffects effects;
    private final Consumer<Route> onBroken;
    private final Map<NodeId, Long> lastForwardedAt = new HashMap<>();
    private long now;
    private long sweptAt;

    /**
     * A relay that has not forwarded anything.
     *
     * @param onBroken called with a route of this node that does not work any more
     */
    PacketRelay(NodeId self, RelayPorts ports, RelayEffects effects, Consumer<Route> onBroken) {
        this.self = self;
        this.ports = ports;
        this.effects = effects;
        this.onBroken = onBroken;
    }

    /** Sends a packet of this node to the first node of its route. */
    void send(Route route, ByteBuffer packet, long when) {
        now = when;
        if (!forward(new RelayMessage.Packet(route, 1, packet))) {
            onBroken.accept(route);
        }
    }

    /**
     * A packet came from another node: delivers it here or passes it on.
     *
     * @throws MalformedInputException if its route does not lead from that node to this one
     */
    void onReceived(NodeId from, RelayMessage.Packet packet, long when) {
        now = when;
        Route route = packet.route();
        int position = packet.position();
        check(route, position, position - 1, from);
        if (position == route.nodes().size() - 1) {
            effects.onRelayedPacket(route.reversed(), packet.packet());
        } else if (forward(new RelayMessage.Packet(route, position + 1, packet.packet()))) {
            markUsed(from);
        } else {
            reportLost(new RelayMessage.Lost(route, position - 1));
        }
    }

    /**
     * A packet of this node, or of one before it on the route, could not be forwarded by a later one.
     *
     * @throws MalformedInputException if the route does not contain both nodes one after the other
     */
    void onReceived(NodeId from, RelayMessage.Lost lost) {
        check(lost.route(), lost.position(), lost.position() + 1, from);
        if (lost.position() == 0) {
            onBroken.accept(lost.route());
        } else {
            reportLost(new RelayMessage.Lost(lost.route(), lost.position() - 1));
        }
    }

    private void check(Route route, int here, int there, NodeId from) {
        int length = route.nodes().size();
        if (there < 0
                || there >= length
                || !route.nodes().get(here).equals(self)
                || !route.nodes().get(there).equals(from)) {
            throw new MalformedInputException("the route " + route + " does not lead from " + from + " to " + self);
        }
    }

    /** Whether there is a link to the next node. If that link is busy, the packet is lost, as on any network path. */
    private boolean forward(RelayMessage.Packet packet) {
        NodeId next = packet.route().nodes().get(packet.position());
        if (!ports.isLinked(next)) {
            effects.onDropped(RelayEffects.Dropped.PACKET);
            return false;
        }
        int lane = Math.floorMod(
                31 * packet.route().origin().hashCode()
                        + packet.route().target().hashCode(),
                ports.lanes());
        if (ports.isWritable(next, lane)) {
            markUsed(next);
            effects.send(next, lane, packet);
        } else {
            effects.onDropped(RelayEffects.Dropped.PACKET);
        }
        return true;
    }

    private void reportLost(RelayMessage.Lost lost) {
        NodeId before = lost.route().nodes().get(lost.position());
        if (ports.isLinked(before)) {
            effects.send(before, lost);
        }
    }

    /** Notes that the link to a node was used, and now and then removes old notes. */
    private void markUsed(NodeId node) {
        lastForwardedAt.put(node, now);
        if (now - sweptAt >= IN_USE_MILLIS) {
            sweptAt = now;
            lastForwardedAt.values().removeIf(passed -> now - passed >= IN_USE_MILLIS);
        }
    }

    /** Whether packets of others used the link to a node recently. */
    boolean isInUse(NodeId node, long when) {
        Long passed = lastForwardedAt.get(node);
        return passed != null && when - passed < IN_USE_MILLIS;
    }
}
