package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.swim.RosterLinks;
import io.barrel.p2p.wire.NodeId;

/** The queries that a node makes of its links. None blocks; on the loop. */
public interface NodeLinks extends RosterLinks {

    /** Whether there is a direct link to a node. */
    boolean isDirect(NodeId node);

    /** Whether so much data waits to be sent to a node that only small messages should follow. */
    boolean isCongested(NodeId node);

    /** How many lanes a link has. */
    int lanes();

    /** Whether a lane of the link to a node can take more. */
    boolean isWritable(NodeId node, int lane);
}
