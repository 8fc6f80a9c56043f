package io.barrel.p2p.gossip;

import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * A message to every node.
 *
 * @param topic its topic
 * @param origin the node that published it, as claimed by the neighbour that forwarded it
 * @param payload its bytes, read-only, with their own position
 * @param context what was sent with the payload, such as the trace
 */
public record Broadcast(String topic, NodeId origin, ByteBuffer payload, Map<String, String> context) {

    /** A read-only view of the payload, and a copy of the context. */
    public Broadcast {
        payload = payload.asReadOnlyBuffer();
        context = Map.copyOf(context);
    }

    @Override
    public ByteBuffer payload() {
        return payload.duplicate();
    }
}
