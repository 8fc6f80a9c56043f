package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An event that a replica handles. */
public sealed interface ReplicaInput
        permits ReplicaInput.Put,
                ReplicaInput.Delta,
                ReplicaInput.Received,
                ReplicaInput.NeighbourUp,
                ReplicaInput.SyncWith,
                ReplicaInput.NeighbourDown,
                ReplicaInput.Restored,
                ReplicaInput.RewriteAll,
                ReplicaInput.TimerFired,
                SyncInput {

    /** This node writes. The entry is broadcast if it wins over the present one, and ignored otherwise. */
    record Put(ReplicaEntry entry) implements ReplicaInput {}

    /** A broadcast of another node arrived. */
    record Delta(NodeId origin, List<ReplicaEntry> entries) implements ReplicaInput, StateInput {}

    /** A message of a peer arrived over its link, with the summary of its copy. */
    record Received(
            NodeId from, ReplicaMessage message, @Nullable ReplicaSummary state) implements ReplicaInput, StateInput {

        /** A message without a summary. */
        public Received(NodeId from, ReplicaMessage message) {
            this(from, message, null);
        }
    }

    /** A peer entered the active view: sync with it at once. */
    record NeighbourUp(NodeId peer) implements ReplicaInput, StateInput {}

    /** Sync with a linked peer next, whether or not it is a neighbour. */
    record SyncWith(NodeId peer) implements ReplicaInput {}

    /** A peer left the active view. */
    record NeighbourDown(NodeId peer) implements ReplicaInput, StateInput {}

    /**
     * Entries that this node had on disk. Comes before any other input, in any number of portions. Entries are accepted
     * as if another node had sent them, but they are not broadcast.
     *
     * @param self this node, which is named as the sender of refused entries
     */
    record Restored(NodeId self, List<ReplicaEntry> entries) implements ReplicaInput, StateInput {}

    /** The entries on disk were lost: all must be written again. */
    record RewriteAll() implements ReplicaInput, StateInput {}

    /** A timer fired. */
    record TimerFired(ReplicaTimer timer) implements ReplicaInput, StateInput {}
}
