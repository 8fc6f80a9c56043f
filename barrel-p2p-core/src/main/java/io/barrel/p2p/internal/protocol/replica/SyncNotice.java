package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A notification about the synchronization of a durable replica. Its {@link SyncView} has changed already. */
public sealed interface SyncNotice {

    /** The replica is in another phase. */
    record Changed() implements SyncNotice {}

    /**
     * The replica has dropped tombstones before the end of their retention, for lack of room.
     *
     * @param count how many since the start of the node
     * @param horizon the time of the newest, in milliseconds since 1970
     * @param missedBy a member that was absent then; null if all have seen them
     */
    record DroppedEarly(long count, long horizon, @Nullable NodeId missedBy) implements SyncNotice {

        /** What an operator can do if a member has missed the dropped tombstones. */
        public static final String FIX = "Repeat the removals of entries that come back. A larger heap or"
                + " barrel.p2p.memory.data-percent keeps more tombstones, and clear() needs only one.";

        /** Says what has happened to the replica with that content. */
        public String describe(String noun) {
            return "For lack of room, this node has dropped " + Problem.count(count, "tombstone") + " of " + noun
                    + " early; its horizon is " + Instant.ofEpochMilli(horizon) + ". "
                    + (missedBy == null
                            ? "No member is known to have missed them."
                            : missedBy
                                    + " was unreachable and may have missed them, so removed entries can come back.");
        }
    }

    /**
     * The node relies on its own copy, because nothing came of its contacts or neighbours for {@code millis}.
     *
     * @param entries how many entries it has, without removals
     * @param offered how many entries a synchronized peer had that is gone before they were copied; 0 if there was none
     * @param oldDisk whether it has started after a longer downtime than tombstones are kept
     */
    record TimedOut(long millis, int entries, int offered, boolean oldDisk) implements SyncNotice {}

    /**
     * After a short downtime, this copy has merged with a copy that has dropped tombstones from that time. Times are in
     * milliseconds since 1970.
     */
    record MergedDespiteHorizon(long downSince, long horizon) implements SyncNotice {}

    /** This copy was stale, and has kept that many of its own last writes, because no other node may have them. */
    record KeptUnconfirmed(int entries) implements SyncNotice {}

    /**
     * This copy has met a copy of another lineage, and both lineages are more than an hour old.
     *
     * @param entries how many entries this node had then
     * @param theirEntries how many the peer had
     */
    record ForeignLineage(NodeId peer, int entries, int theirEntries) implements SyncNotice {}

    /** So many stored entries were from the future, and get new timestamps. */
    record Redated(int entries) implements SyncNotice {}
}
