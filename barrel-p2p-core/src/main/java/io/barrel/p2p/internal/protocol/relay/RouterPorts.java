package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.wire.NodeId;
import java.util.Collection;

/** The queries that a {@link Router} makes of its node. None blocks. */
public interface RouterPorts {

    /** Whether there is a direct link to a node. */
    boolean isLinked(NodeId node);

    /** The active view. */
    Collection<NodeId> neighbours();
}
