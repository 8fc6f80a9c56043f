package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Map;

/** An event that the Plumtree machine handles. */
public sealed interface GossipInput {

    /** This node publishes a broadcast. The payload belongs to the machine from now on. */
    record Publish(String topic, ByteBuffer payload, Map<String, String> context) implements GossipInput {

        /** Without context. */
        public Publish(String topic, ByteBuffer payload) {
            this(topic, payload, Map.of());
        }
    }

    /**
     * This node will leave soon. From now on it sends its broadcasts in full to every neighbour, because it could not
     * answer a node that asks for an announced one.
     */
    record Leaving() implements GossipInput {}

    /** This node has left, and its neighbours have not confirmed that they pass its last broadcasts on. */
    record LeaveUnconfirmed() implements GossipInput {}

    /**
     * This node leaves, and sends the recent broadcasts of a topic in full to a peer, because nodes cannot ask for them
     * later. The peer need not be a neighbour; from now on it is treated as one.
     *
     * @param local true for broadcasts that this node published, false for those of others
     */
    record HandOver(NodeId peer, String topic, boolean local) implements GossipInput {}

    /**
     * A message of a peer. If the peer is not a neighbour, a {@link GossipMessage.Push} is delivered and forwarded and
     * an announcement is noted, but the tree does not change.
     */
    record Received(NodeId from, GossipMessage message) implements GossipInput {}

    /** A peer sent a broadcast that this node published before it restarted: it is not delivered or forwarded again. */
    record Echo(MessageId id) implements GossipInput {}

    /** A node has become a member, or has restarted. */
    record MemberUp(NodeId node) implements GossipInput {}

    /** A member has left or died. */
    record MemberDown(NodeId node) implements GossipInput {}

    /** A peer entered the active view. */
    record NeighbourUp(NodeId peer) implements GossipInput {}

    /** A peer left the active view. */
    record NeighbourDown(NodeId peer) implements GossipInput {}

    /** The link to a neighbour was lost and dialled again: messages in flight may be lost. */
    record LinkReplaced(NodeId peer) implements GossipInput {}

    /** A timer fired. */
    record TimerFired(GossipTimer timer) implements GossipInput {}
}
