package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.gossip.GossipStatus;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The state of broadcasts.
 *
 * @param eager names of neighbours that are sent broadcasts in full
 * @param lazy names of neighbours that are sent only the ids of broadcasts
 * @param cachedMessages number of broadcasts kept for nodes that missed them
 * @param cachedBytes their size in bytes
 * @param missing number of broadcasts that were announced and have not arrived
 */
record GossipDescriptor(List<String> eager, List<String> lazy, int cachedMessages, long cachedBytes, int missing)
        implements OperationResponseBody {

    static GossipDescriptor of(GossipStatus status) {
        return new GossipDescriptor(
                status.eager().stream().map(NodeId::value).toList(),
                status.lazy().stream().map(NodeId::value).toList(),
                status.cachedMessages(),
                status.cachedBytes(),
                status.missing());
    }
}
