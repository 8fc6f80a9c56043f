package io.barrel.p2p.messaging;

import io.barrel.p2p.memory.Memory;
import io.barrel.p2p.wire.NodeId;

/** The queries that an {@link Exchange} makes of its node. None blocks. */
public interface ExchangePorts {

    /** How many lanes a link has. */
    int lanes();

    /** Whether a lane of the link to a node is writable. */
    boolean hasRoom(NodeId peer, int lane);

    /** Whether a node is linked and has {@link Exchange#CAPABILITY}. */
    boolean isCapable(NodeId peer);

    /** Whether a {@link Run} may be sent to a node. */
    boolean takesRuns(NodeId peer);

    /** Whether a node is a member that is not dead and has not left. */
    boolean isPresent(NodeId peer);

    /** Whether this node handles messages to an address. */
    boolean handles(String address);

    /** The memory for messages. Always the same object. */
    Memory memory();
}
