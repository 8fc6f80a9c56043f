package io.barrel.p2p.gossip;

import io.barrel.p2p.wire.NodeId;
import java.util.List;

/**
 * Plumtree at one moment.
 *
 * @param eager neighbours that are sent broadcasts in full
 * @param lazy neighbours that are sent the ids of broadcasts
 * @param cachedMessages broadcasts kept for nodes that ask for them
 * @param cachedBytes the size of these broadcasts
 * @param missing broadcasts that were announced and have not arrived
 */
public record GossipStatus(List<NodeId> eager, List<NodeId> lazy, int cachedMessages, long cachedBytes, int missing) {

    /** The status of a node that is not running. */
    public static final GossipStatus NONE = new GossipStatus(List.of(), List.of(), 0, 0, 0);

    /** Copies the lists. */
    public GossipStatus {
        eager = List.copyOf(eager);
        lazy = List.copyOf(lazy);
    }
}
