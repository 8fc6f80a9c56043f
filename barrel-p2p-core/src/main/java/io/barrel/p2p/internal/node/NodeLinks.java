package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.plumtree.GossipLinks;
import io.barrel.p2p.internal.protocol.swim.RosterLinks;
import io.barrel.p2p.wire.NodeId;

/** The queries that a node makes of its links. None blocks; on the loop. */
public interface NodeLinks extends RosterLinks, GossipLinks {

    /** How many lanes a link has. */
    int lanes();

    /** Whether a lane of the link to a node can take more. */
    boolean isWritable(NodeId node, int lane);
}
