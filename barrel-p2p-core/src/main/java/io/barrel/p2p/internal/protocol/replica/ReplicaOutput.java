package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An action that a replica asks for. */
public sealed interface ReplicaOutput
        permits ReplicaOutput.Broadcast, ReplicaOutput.Changed, ReplicaOutput.Keep, ReplicaOutput.Refused, SyncOutput {

    /** Broadcast entries that were written on this node. */
    record Broadcast(List<ReplicaEntry> entries) implements ReplicaOutput, StateOutput {}

    /**
     * An entry was replaced. The replica has changed already.
     *
     * @param before the entry before; null if there was none
     * @param after the entry now; null if it expired
     */
    record Changed(@Nullable ReplicaEntry before, @Nullable ReplicaEntry after) implements ReplicaOutput {}

    /**
     * Write an entry to disk, or delete it there. Only of a durable replica.
     *
     * @param entry the entry now; null if it is to be deleted
     * @param isNew whether the disk has no entry with that key
     * @param deferrable whether it is only cleanup, so that later changes may be written first, and it may be lost
     */
    record Keep(ByteString key, @Nullable ReplicaEntry entry, boolean isNew, boolean deferrable)
            implements ReplicaOutput, StateOutput {

        /** A change of an entry that may be on disk. */
        public Keep(ByteString key, @Nullable ReplicaEntry entry) {
            this(key, entry, false, false);
        }
    }

    /** An entry of another node was refused. */
    record Refused(NodeId from, ReplicaEntry entry, ReplicaPolicy.Refusal refusal) implements ReplicaOutput {}
}
