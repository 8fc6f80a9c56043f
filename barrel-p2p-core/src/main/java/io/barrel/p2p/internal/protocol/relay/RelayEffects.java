package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.protocol.IoEffects;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** What {@link RelayManager} asks of the driver of its node. No method may block or call the machine. */
public interface RelayEffects extends IoEffects<ProtocolMessage, ProtocolTimer> {

    /** What is dropped if too much of it is in flight. */
    enum Dropped {
        /** The request of another node for a route. */
        ROUTE_REQUEST,
        /** A packet relayed by this node. */
        PACKET,
        /** A message without a reply, to a node that is linked over others. */
        CAST
    }

    /** Opens a relayed link. {@code failure} is the error of the direct dial, or null if none was attempted. */
    void connectOver(Peer peer, Route route, @Nullable String failure);

    /** Dials a node directly that is linked over others. */
    void renew(NodeId peer);

    /** Closes the relayed link that uses a broken route. */
    void abandon(Route route);

    /** A packet for this node came over others; the route leads back to its origin. */
    void onRelayedPacket(Route back, ByteBuffer packet);

    void onDropped(Dropped dropped);
}
