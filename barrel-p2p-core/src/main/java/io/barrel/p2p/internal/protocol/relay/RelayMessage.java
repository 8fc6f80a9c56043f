package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.List;

/** The messages of nodes about routes (docs/contributing/protocol.md, Relays). */
public sealed interface RelayMessage extends ProtocolMessage {

    /**
     * Asks for a route to a node.
     *
     * @param id chosen at random by the node that asks
     * @param ttl how often it may be forwarded
     * @param visited the node that asks, then those that passed the request on
     */
    record Request(long id, NodeId target, int ttl, List<NodeId> visited) implements RelayMessage {}

    /**
     * The reply, on its way back.
     *
     * @param path from the node that asked to the target, or to the node that answers if nothing was found
     */
    record Reply(long id, boolean found, List<NodeId> path) implements RelayMessage {}

    /**
     * A packet and its route.
     *
     * @param position index in the route of the node that this message is sent to
     */
    record Packet(Route route, int position, ByteBuffer packet) implements RelayMessage {}

    /**
     * A packet could not be forwarded. Sent back along the route to the origin.
     *
     * @param position index in the route of the node that this message is sent to
     */
    record Lost(Route route, int position) implements RelayMessage {}
}
