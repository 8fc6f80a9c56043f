package io.barrel.p2p.replica;

import io.barrel.p2p.wire.NodeId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Detects a stale copy or a foreign lineage in peers' summaries (docs/protocol.md, After a downtime). On the loop. */
final class Lineages {

    /** Two lineages that are older than this did not begin by the start of one cluster. */
    private static final long OLD_MILLIS = 3_600_000;

    private final DurableStore store;
    private final History history;
    private final SyncPorts ports;
    private final Consumer<ReplicaOutput> outputs;

    /** The peer that has dropped removals which this copy may have missed; null if none is known. */
    private @Nullable NodeId staleBeside;

    private long reported;
    private long setAside;

    Lineages(DurableStore store, SyncPorts ports, Consumer<ReplicaOutput> outputs) {
        this.store = store;
        this.history = store.history();
        this.ports = ports;
        this.outputs = outputs;
    }

    /** Whether this copy must be compared with a certain neighbour before it is passed on or relied on. */
    boolean isStale() {
        return staleBeside != null;
    }

    /** How many entries were set aside. */
    long setAside() {
        return setAside;
    }

    /** A neighbour has sent its summary. */
    void met(NodeId neighbour, CopyState state) {
        if (history.isStaleBeside(state)) {
            staleBeside = staleBeside == null ? neighbour : staleBeside;
        } else {
            gone(neighbour);
        }
        long lineage = history.lineage();
        boolean foreign = lineage != 0 && state.lineage() != 0 && state.lineage() != lineage;
        long younger = Math.max(history.lineageSince(), state.lineageSince());
        if (foreign
                && (lineage ^ state.lineage()) != reported
                && ports.wallMillis().getAsLong() - younger > OLD_MILLIS
                && (store.tree.size() > 0 || state.entries() > 0)) {
            reported = lineage ^ state.lineage();
            outputs.accept(new SyncOutput.Report(
                    new SyncNotice.ForeignLineage(neighbour, store.tree.size(), state.entries())));
        }
    }

    /** A node is no neighbour any more. */
    void gone(NodeId neighbour) {
        if (neighbour.equals(staleBeside)) {
            staleBeside = null;
        }
    }

    boolean isInDoubt(ReplicaEntry entry) {
        DurableRules rules = store.rules();
        return isStale()
                && !rules.isRemoval(entry)
                && history.isInDoubt(rules.changedAt(entry), rules.writer(entry).equals(ports.self()));
    }

    /** A sync session is complete. Returns whether this copy now has all that the peer had. */
    boolean completed(SyncSession session) {
        CopyState peer = session.peerState;
        int dropped = 0;
        if (isStale()) {
            if (peer == null || !session.withArchive || !history.isStaleBeside(peer)) {
                return false;
            }
            staleBeside = null;
            dropped = store.setAside(session.inDoubt);
            setAside += dropped;
            history.raiseHorizon(peer.horizon());
        } else if (!session.inDoubt.isEmpty()) {
            return false;
        }
        history.compared();
        if (peer == null || peer.isSynchronized()) {
            history.confirmed(session.startedWall);
        }
        // The peer may have older versions of what was set aside, which the next sync session brings.
        return dropped == 0;
    }
}
