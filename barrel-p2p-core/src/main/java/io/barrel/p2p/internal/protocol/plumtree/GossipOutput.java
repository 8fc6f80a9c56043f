package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.wire.NodeId;
import java.util.List;

/** An action that the Plumtree machine asks for. */
public sealed interface GossipOutput {

    /** Deliver a broadcast to the subscribers of this node. Once for each broadcast. */
    record Deliver(MessageId id, Broadcast broadcast) implements GossipOutput {}

    /** Dial a member, unless it is linked. */
    record Connect(NodeId member) implements GossipOutput {}

    /** A neighbour has asked for a broadcast for which the cache had no room any more. */
    record Evicted(NodeId peer) implements GossipOutput {}

    /** This node has left, so members must forward these broadcasts of the application for it. */
    record Forward(List<GossipMessage.Push> pushes) implements GossipOutput {}
}
