package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/** Observes the sync sessions of a replica, and decides what they include: by default all that is not archived. */
interface SyncListener {

    /** For a replica that is not durable. */
    SyncListener NONE = new SyncListener() {};

    /** The summary of this node's copy; null for none. */
    default @Nullable ReplicaSummary localSummary(boolean withArchive) {
        return null;
    }

    /** A message of a peer has arrived, with the summary of its copy. */
    default void onMessage(NodeId peer, @Nullable ReplicaSummary state) {}

    /** A sync session has brought entries that were new. */
    default void onProgress() {}

    /** The latest summary of a neighbour; null if there is none. */
    default @Nullable ReplicaSummary summaryOf(NodeId peer) {
        return null;
    }

    /** Whether a sync session with a peer in that state is to include archived entries. */
    default boolean needsArchive(ReplicaSummary peer) {
        return false;
    }

    /** Whether a neighbour in that state lacks many entries, and fetches them in sync sessions of its own. */
    default boolean isCopying(ReplicaSummary peer) {
        return false;
    }

    /** Whether an entry may have been removed while this node was down, so that the peer does not get it. */
    default boolean isInDoubt(ReplicaEntry entry, @Nullable ReplicaSummary peer) {
        return false;
    }

    /** Whether an entry frees capacity, so that it is sent even to a peer that is full. */
    default boolean freesCapacity(ReplicaEntry entry) {
        return true;
    }

    /** This node begins a sync session. */
    default void onSyncStarted(SyncRound session) {}

    /** A sync session that this node initiated is complete. */
    default void onSyncCompleted(SyncRound session) {}

    /** Whether to refuse a peer's entry, because that peer has yet to find out if it was removed. */
    default boolean isInDoubtAtPeer(ReplicaEntry entry, ReplicaSummary peer) {
        return false;
    }

    /** A peer that stops has completed a sync session, and waits until this node has stored the result. */
    default void onFlushRequested(NodeId peer, long session, ReplicaSummary state) {}
}
