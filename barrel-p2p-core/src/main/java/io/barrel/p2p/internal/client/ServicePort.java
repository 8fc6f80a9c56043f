package io.barrel.p2p.internal.client;

import io.barrel.p2p.internal.protocol.replica.StateGateway;
import io.barrel.p2p.wire.NodeId;

/** What the service registry needs from a running node. Any thread. */
public interface ServicePort extends StateGateway {

    /** The name of this node. */
    NodeId name();

    /** Whether the node is this one. */
    boolean isSelf(NodeId node);

    /** Whether a member is suspected. */
    boolean isSuspected(NodeId node);

    /** The round-trip time to a node over the link to it; 0 if there is none or it was not measured yet. */
    long rttNanos(NodeId node);

    /** Whether this node is looking for the cluster. */
    boolean isJoining();

    /** Whether this node has just joined and is still learning what the cluster knows. */
    boolean isCatchingUp();
}
