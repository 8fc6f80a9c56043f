package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.wire.NodeId;

/** What the roster machine needs to know of links. On the loop. */
public interface RosterLinks {

    /** Whether a link to a node is up. */
    boolean isLinked(NodeId node);

    /** Whether authenticated traffic of a node arrived within the last {@code millis}. */
    boolean receivedWithin(NodeId node, long millis);

    /** The round-trip time to a node; 0 if it is not linked, or not measured. */
    default long rttNanos(NodeId node) {
        return 0;
    }
}
