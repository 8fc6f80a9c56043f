package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** An action that {@link RelayManager} ask for. */
public sealed interface RelayOutput {

    /**
     * Link to a node over other nodes.
     *
     * @param failure why it cannot be dialled, if that was found out just now; else null
     */
    record ConnectOver(Peer peer, Route route, @Nullable String failure) implements RelayOutput {}

    /** A node cannot be linked, neither directly nor over others. */
    record Unreachable(NodeId node, String detail) implements RelayOutput {}

    /** The link over that route does not work any more and must end. */
    record Abandon(Route route) implements RelayOutput {}

    /** Dial a node directly that is linked over others. */
    record Renew(NodeId node) implements RelayOutput {}

    /**
     * A packet for this node came over other nodes.
     *
     * @param back the route from this node to the origin of the packet
     */
    record Arrived(Route back, ByteBuffer packet) implements RelayOutput {}

    /** A request of another node was not handled, because too many are. */
    record RequestDropped() implements RelayOutput {}

    /** A packet was not passed on. */
    record PacketDropped() implements RelayOutput {}
}
