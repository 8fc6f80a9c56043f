package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One comparison of a durable replica with the {@link SharedStore}, page by page: merges the rows into the replica, and
 * decides how the store is repaired. A missing row removes nothing. On the loop.
 */
final class Reconciliation {

    private final DurableEntryTable table;
    private final DurableRules rules;
    private final ReplicaHistory history;
    private final NodeId self;
    private final long startedAt;
    private final long startedWall;
    private final long overflows;
    private final @Nullable StoreCheckpoint last;

    /**
     * While the clocks differ, nothing is deleted or set aside and no checkpoint is written: one clock is wrong, and
     * what has expired depends on it.
     */
    private final long clockSkewMillis;

    /** Whether the store has missed removals that this copy has dropped: it was restored, or not in use. */
    private final boolean storeIsStale;

    /** Whether this copy has missed removals that the store has dropped. */
    private final boolean copyIsStale;

    private final boolean storeIsForeign;

    /** Rows that clear a map and are older than the horizon. Deleted last, when they have ended all they can. */
    private final List<SharedRow> droppedClears = new ArrayList<>();

    private final List<ReplicaEntry> inDoubt = new ArrayList<>();

    private int imported;
    private int exported;

    Reconciliation(DurableEntryTable table, ReplicaConfig config, SyncPorts ports, SharedStore.Head head) {
        this.table = table;
        this.rules = table.rules();
        this.history = table.history();
        this.self = ports.self();
        this.startedAt = head.millis();
        StoreCheckpoint checkpoint = StoreCheckpoint.of(head.entry());
        this.last = checkpoint;
        this.startedWall = ports.wallMillis().getAsLong();
        this.overflows = table.overflows();
        long skew = startedAt - startedWall;
        this.clockSkewMillis = Math.abs(skew) > config.maxClockSkew().toMillis() ? skew : 0;
        if (clockSkewMillis <= 0) {
            table.future.onClockConfirmed();
        }
        this.storeIsStale = checkpoint != null
                && checkpoint.copy().lineage() == history.lineage()
                && checkpoint.at() < history.horizon()
                && Math.max(startedAt, startedWall) - checkpoint.at() > ReplicaPolicy.activeMillis(config);
        this.storeIsForeign = checkpoint != null && history.isForeign(checkpoint.copy());
        this.copyIsStale = checkpoint != null && history.isStaleRelativeTo(checkpoint.copy());
    }

    /** The last checkpoint if it is below that age, and its node can pass on what it has read; otherwise null. */
    @Nullable
    StoreCheckpoint checkpointWithin(long millis, Predicate<NodeId> isAlive) {
        boolean recent =
                last != null && last.at() <= startedAt && startedAt - last.at() < millis && isAlive.test(last.node());
        return recent ? last : null;
    }

    /** The checkpoint that the store had at the beginning; null if it had none. */
    @Nullable
    StoreCheckpoint lastCheckpoint() {
        return last;
    }

    /** Whether the replica has refused entries since the beginning, for lack of capacity. */
    boolean hasOverflowed() {
        return table.overflows() != overflows;
    }

    /** Whether the rows of this node are from the future. Others replace them, so the store confirms no write. */
    boolean isAheadOfStore() {
        return clockSkewMillis < 0;
    }

    /** How many rows were new to this node so far. */
    int imported() {
        return imported;
    }

    /** Merges all rows of some buckets, and returns what the store must change in them. */
    SharedStoreOutput.Repair compare(List<Integer> buckets, List<SharedRow> rows) {
        SharedStoreOutput.Repair repair = newRepair();
        Map<ByteString, SharedRow> stored = new HashMap<>();
        Set<ByteString> read = new HashSet<>();
        for (SharedRow row : rows) {
            read.add(row.entry().key());
            if (merge(row, repair)) {
                stored.put(row.entry().key(), row);
            }
        }
        List<ReplicaEntry> dropped = new ArrayList<>();
        for (int bucket : buckets) {
            table.tree.walk(SharedRow.keysOf(bucket), ByteString.EMPTY, held -> {
                if (!read.contains(held.key()) && wasDroppedEarly(held)) {
                    dropped.add(held);
                } else {
                    export(held, stored.get(held.key()), repair);
                }
                return true;
            });
        }
        table.drop(dropped);
        exported += repair.write().size();
        return repair;
    }

    /** Whether the store lacks a removal because another node had no room for it, and would delete its row again. */
    private boolean wasDroppedEarly(ReplicaEntry held) {
        long changedAt = rules.changedAt(held);
        return last != null
                && clockSkewMillis == 0
                && last.copy().lineage() == history.lineage()
                && changedAt <= last.copy().horizon()
                && rules.isRemoval(held)
                && !rules.isClear(held)
                && table.retention().isEarly(changedAt)
                && table.retention().isSeenByAll(changedAt);
    }

    private static SharedStoreOutput.Repair newRepair() {
        return new SharedStoreOutput.Repair(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    /** Merges a row, and returns whether it stays in the store. */
    private boolean merge(SharedRow row, SharedStoreOutput.Repair repair) {
        ReplicaEntry entry = row.entry();
        ReplicaEntry held = table.tree.get(entry.key());
        if (held != null && table.row(held).checksum() == row.checksum()) {
            return true;
        }
        table.future.onStored(entry);
        if (!table.isValid(self, entry)) {
            // The row stays: it may become valid when its time has come, or for a later release.
            return true;
        }
        if (held == null && wasRemovedMeanwhile(entry)) {
            return clockSkewMillis != 0 || hasOverflowed() || !repair.setAside().add(row);
        }
        long refused = table.overflows();
        if (table.merge(self, entry)) {
            imported++;
        } else if (storeIsForeign) {
            table.lineageMerge().onRowSuperseded(entry);
        }
        if (table.overflows() != refused) {
            return true;
        }
        held = table.tree.get(entry.key());
        if (held == null && rules.isClear(entry)) {
            droppedClears.add(row);
            return true;
        }
        // If this copy has no entry, the row was cleared, has expired or is behind the horizon. If the entry has the
        // same version but another checksum, the row is another form of it.
        boolean obsolete = held == null
                || (held.version().equals(entry.version()) && table.row(held).checksum() != row.checksum());
        return !obsolete || !delete(row, repair);
    }

    /** Whether the cluster had an entry at the last checkpoint, and can only lack it because it was removed since. */
    private boolean wasRemovedMeanwhile(ReplicaEntry entry) {
        if (!storeIsStale || last == null || rules.isRemoval(entry) || table.isCleared(entry)) {
            return false;
        }
        long changedAt = rules.changedAt(entry);
        return changedAt != 0 && changedAt <= last.at();
    }

    private boolean delete(SharedRow row, SharedStoreOutput.Repair repair) {
        return clockSkewMillis == 0 && repair.delete().add(row);
    }

    private void export(ReplicaEntry held, @Nullable SharedRow stored, SharedStoreOutput.Repair repair) {
        if (table.isCleared(held) || (stored != null && !replaces(held, stored.entry()))) {
            return;
        }
        if (stored == null
                && copyIsStale
                && !rules.isRemoval(held)
                && history.isInDoubt(rules.changedAt(held), rules.writer(held).equals(self))) {
            inDoubt.add(held);
        } else {
            repair.write().add(table.row(held));
        }
    }

    private boolean replaces(ReplicaEntry held, ReplicaEntry stored) {
        return DurableEntryTable.isOlder(stored, held)
                || (clockSkewMillis == 0
                        && table.policy.isAhead(stored.version())
                        && !table.policy.isAhead(held.version()));
    }

    /** All pages are compared, so this copy has all that the store has. Returns the last repair. */
    SharedStoreOutput.Repair finish(LineageTracker lineages, RandomGenerator random) {
        SharedStoreOutput.Repair repair = newRepair();
        for (SharedRow clear : droppedClears) {
            if (!table.merge(self, clear.entry())
                    && table.tree.get(clear.entry().key()) == null) {
                delete(clear, repair);
            }
        }
        if (last != null) {
            if (copyIsStale) {
                lineages.setAside(inDoubt, last.copy());
            }
            history.inherit(last.copy());
        }
        history.startLineage(random);
        return repair;
    }

    /**
     * Returns the checkpoint of this reconciliation, and adds it to the last repair unless it is withheld or the clocks
     * differ.
     */
    StoreCheckpoint checkpoint(SharedStoreOutput.Repair repair, boolean withheld) {
        ReplicaSummary copy = new ReplicaSummary(
                history.lineage(), history.lineageSince(), history.horizon(), 0, false, table.tree.size(), true);
        StoreCheckpoint checkpoint = new StoreCheckpoint(startedAt, copy, table.tombstones(), self);
        if (clockSkewMillis == 0 && !withheld) {
            repair.write().add(checkpoint.toRow());
        }
        return checkpoint;
    }

    /** The last repair is made. That counts as a comparison with a synchronized peer. */
    void onCompleted() {
        history.onSyncCompleted(last == null ? null : last.copy());
        if (!isAheadOfStore()) {
            history.onConfirmed(startedWall);
        }
        history.save();
    }

    SharedStoreOutput.Reconciled result(long id, StoreCheckpoint checkpoint) {
        return new SharedStoreOutput.Reconciled(id, checkpoint, imported, exported, clockSkewMillis);
    }
}
