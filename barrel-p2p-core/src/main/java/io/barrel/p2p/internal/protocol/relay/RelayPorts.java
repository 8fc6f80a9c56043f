package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.Optional;

/** The queries that {@link RelayManager} makes in addition to those of its router. None blocks. */
public interface RelayPorts extends RouterPorts {

    /** How many lanes a link has. */
    int lanes();

    /** Whether a lane of the link to a node can take another packet. */
    boolean isWritable(NodeId node, int lane);

    /** A member that is alive, with its address. */
    Optional<Peer> member(NodeId node);
}
