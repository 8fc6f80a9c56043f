package io.barrel.p2p.replica;

import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/** Follows the comparisons of a replica, and decides what they include. By default they include all that is not archived. */
interface SyncListener {

    /** For a replica that is not durable. */
    SyncListener NONE = new SyncListener() {};

    /** What this node tells of its copy; null for nothing. */
    default @Nullable CopyState state(boolean withArchive) {
        return null;
    }

    /** A message of a peer has arrived, with what it tells of its copy. */
    default void heard(NodeId peer, @Nullable CopyState state) {}

    /** A comparison has brought entries that were new. */
    default void progressed() {}

    /** What a neighbour has told last; null if nothing. */
    default @Nullable CopyState stateOf(NodeId peer) {
        return null;
    }

    /** Whether a comparison with a peer in that state is to include archived entries. */
    default boolean needsArchive(CopyState peer) {
        return false;
    }

    /** Whether an entry may have been removed while this node was down, so that no peer gets it. */
    default boolean isInDoubt(ReplicaEntry entry) {
        return false;
    }

    /** Whether a peer that has no room gets an entry all the same. */
    default boolean freesRoom(ReplicaEntry entry) {
        return true;
    }

    /** This node begins a comparison. */
    default void began(SyncSession session) {}

    /** A comparison that this node led is complete. */
    default void completed(SyncSession session) {}

    /** A peer that stops has completed a comparison, and waits until this node has stored the result. */
    default void flushRequested(NodeId peer, long session, CopyState state) {}
}
