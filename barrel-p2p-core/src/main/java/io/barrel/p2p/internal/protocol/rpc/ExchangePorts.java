package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.wire.NodeId;

/** The queries that an {@link Exchange} makes of its node. None blocks. */
public interface ExchangePorts {

    /** How many lanes a link has. */
    int lanes();

    /** Whether a lane of the link to a node is writable. */
    boolean isWritable(NodeId peer, int lane);

    /** Whether a node can be asked to retransmit messages. That takes a link, so this node itself cannot. */
    boolean canRetransmit(NodeId peer);

    /** Whether a {@link Batch} may be sent to a node. */
    boolean acceptsBatches(NodeId peer);

    /** Whether a node is a member that is not dead and has not left. */
    boolean isPresent(NodeId peer);

    /** Whether this node handles messages to an address. */
    boolean hasHandler(String address);

    /** The memory for messages. Always the same object. */
    NodeMemory memory();
}
