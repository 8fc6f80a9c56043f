package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.wire.NodeId;

/** What broadcasts need to know of links. On the loop. */
public interface GossipLinks {

    /** Whether so much data waits to be sent to a node that only small messages should follow. */
    boolean isCongested(NodeId node);

    /** Whether there is a direct link to a node. */
    boolean isDirect(NodeId node);

    /** Whether authenticated traffic of a node, such as an acknowledgement, arrived within the last {@code millis}. */
    boolean receivedWithin(NodeId node, long millis);
}
