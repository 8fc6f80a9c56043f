package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects a stale copy or a foreign lineage in peers' summaries (docs/contributing/protocol.md, After a downtime). On
 * the loop.
 */
final class LineageTracker {

    /** Two lineages that are older than this did not begin by the start of one cluster. */
    private static final long OLD_MILLIS = 3_600_000;

    private final DurableEntryTable table;
    private final ReplicaHistory history;
    private final SyncPorts ports;
    private final Consumer<ReplicaOutput> outputs;

    /** The peer that has dropped removals which this copy may have missed; null if none is known. */
    private @Nullable NodeId staleRelativeTo;

    /** The latest horizon of such a peer. */
    private long staleUntil;

    /** The last lineage that a peer has reported; 0 if none has. */
    private long lastSeen;

    private long reported;
    private long setAside;

    LineageTracker(DurableEntryTable table, SyncPorts ports, Consumer<ReplicaOutput> outputs) {
        this.table = table;
        this.history = table.history();
        this.ports = ports;
        this.outputs = outputs;
    }

    /** Whether this copy must be compared with a certain neighbour before it is passed on or relied on. */
    boolean isStale() {
        return staleRelativeTo != null;
    }

    /** How many entries were set aside. */
    long setAside() {
        return setAside + table.lineageMerge().saved();
    }

    /**
     * A peer has sent its summary, and its entries may follow. A copy without a lineage can be where two others meet.
     *
     * @param isNew whether that peer is not known to have been linked until now
     */
    void detectMerge(ReplicaSummary peer, boolean isNew) {
        LineageMerge merge = table.lineageMerge();
        merge.onMet(peer.metAt());
        if (peer.lineage() != 0 && peer.entries() > 0) {
            if (history.isForeign(peer) && !table.hasHadData()) {
                // This node began its lineage before it could reach its cluster.
                history.abandonLineage();
            }
            long known = history.lineage() == 0 ? lastSeen : history.lineage();
            if (ReplicaHistory.areForeign(known, peer.lineage()) && (isNew || merge.metAt() == 0)) {
                merge.onMet(ports.wallMillis().getAsLong());
            }
            lastSeen = peer.lineage();
        }
    }

    /** A neighbour has sent its summary. */
    void onSummary(NodeId neighbour, ReplicaSummary state) {
        if (history.isStaleRelativeTo(state)) {
            staleRelativeTo = staleRelativeTo == null ? neighbour : staleRelativeTo;
            staleUntil = Math.max(staleUntil, state.horizon());
        } else {
            onNeighbourDown(neighbour);
        }
        if (isNewlyForeign(state)) {
            outputs.accept(new SyncOutput.Report(
                    new SyncNotice.ForeignLineage(neighbour, table.tree.size(), state.entries())));
        }
    }

    /** Whether another copy is of another cluster. True only once for two lineages. */
    boolean isNewlyForeign(ReplicaSummary state) {
        long lineage = history.lineage();
        long younger = Math.max(history.lineageSince(), state.lineageSince());
        if (history.isForeign(state)
                && (lineage ^ state.lineage()) != reported
                && ports.wallMillis().getAsLong() - younger > OLD_MILLIS
                && (table.tree.size() > 0 || state.entries() > 0)) {
            reported = lineage ^ state.lineage();
            return true;
        }
        return false;
    }

    /** A node is no neighbour any more. */
    void onNeighbourDown(NodeId neighbour) {
        if (neighbour.equals(staleRelativeTo)) {
            staleRelativeTo = null;
        }
    }

    /** Whether this copy is stale, or is stale for one sync session relative to a peer that is no neighbour. */
    private boolean isStale(@Nullable ReplicaSummary peer) {
        return isStale() || (peer != null && history.isStaleRelativeTo(peer));
    }

    boolean isInDoubt(ReplicaEntry entry, @Nullable ReplicaSummary peer) {
        if (!isStale(peer) || !table.isValue(entry)) {
            return false;
        }
        long changedAt = table.rules().changedAt(entry);
        // An entry may be from during the downtime: it waited in a buffer, or came before a second one.
        return !history.isAfterDowntime(changedAt)
                && changedAt <= Math.max(staleUntil, peer == null ? 0 : peer.horizon())
                && (!isOwn(entry) || history.isConfirmed(changedAt));
    }

    /**
     * Whether an outdated peer's value may have been removed. That peer withholds such values only by the horizon that
     * it has seen, while this copy may have adopted a later one since, or be about to.
     */
    boolean isInDoubtAtPeer(ReplicaEntry entry, ReplicaSummary peer) {
        long horizon = Math.max(history.isHorizonNew() ? history.horizon() : 0, isStale() ? staleUntil : 0);
        return peer.outdatedSince() < horizon
                && (peer.lineage() == history.lineage() || peer.lineage() == 0 || history.lineage() == 0)
                && table.isValue(entry)
                && table.rules().changedAt(entry) <= horizon
                && table.tree.get(entry.key()) == null;
    }

    /** Sets aside the entries that this stale copy has and the other copy lacks. Returns how many. */
    int setAside(Collection<ReplicaEntry> inDoubt, ReplicaSummary other) {
        int dropped = table.setAside(inDoubt);
        setAside += dropped;
        table.retention().onLateRemovalsPassedOn();
        reportUnconfirmed();
        history.onSyncCompleted(other);
        history.adoptHorizon(other);
        return dropped;
    }

    private void reportUnconfirmed() {
        int[] kept = new int[1];
        table.tree.walk(HashPrefix.ROOT, ByteString.EMPTY, entry -> {
            long changedAt = table.rules().changedAt(entry);
            if (table.isValue(entry)
                    && history.isInDoubt(changedAt, false)
                    && !history.isInDoubt(changedAt, isOwn(entry))) {
                kept[0]++;
            }
            return true;
        });
        if (kept[0] > 0) {
            outputs.accept(new SyncOutput.Report(new SyncNotice.KeptUnconfirmed(kept[0])));
        }
    }

    private boolean isOwn(ReplicaEntry entry) {
        return table.rules().writer(entry).equals(ports.self());
    }

    /** A sync session is complete. Returns whether this copy now has all that the peer had. */
    boolean onSyncCompleted(SyncRound round, ReplicaSummary peer) {
        boolean isComplete = true;
        if (isStale(peer)) {
            if (!round.withArchive || !history.isStaleRelativeTo(peer)) {
                return false;
            }
            staleRelativeTo = null;
            // The next sync session brings older versions of what was set aside, and passes on what the peer refused.
            isComplete = setAside(round.inDoubt, peer) == 0 && round.lacking.isEmpty();
        } else if (!round.inDoubt.isEmpty()) {
            return false;
        }
        if (peer.isSynchronized()) {
            if (round.lacking.isEmpty()) {
                history.onConfirmed(round.startedWall);
            }
            // Any other peer may have missed the same removals.
            history.onSyncCompleted(peer);
        } else if (round.withArchive && !peer.full()) {
            history.shortenDowntime(peer);
        }
        return isComplete;
    }
}
