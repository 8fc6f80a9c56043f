package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.wire.NodeId;
import java.util.List;

/**
 * The members of a cluster as a node in service has recorded them. A node that ran later is one of them, or has joined
 * through one of them, which then has a later record. So the latest record names all nodes that may have newer data.
 *
 * @param at when it was written, in milliseconds since 1970; 0 if the names are not known
 * @param names at most {@link #MAX_NAMES}, including the node that wrote it
 */
public record LastMembers(long at, List<NodeId> names) {

    /** Of a larger cluster, only so many members are recorded. */
    public static final int MAX_NAMES = 128;

    /** No names are known. */
    public static final LastMembers UNKNOWN = new LastMembers(0, List.of());

    /** Copies the names, and replaces an invalid time by 0. */
    public LastMembers {
        at = ReplicaFrame.sanitizeTime(at);
        names = List.copyOf(names);
    }
}
