package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a durable replica. Removals are archived and dropped later, instead of expiring; they count against
 * bounds of their own. Values are bounded in bytes.
 */
final class DurableEntryTable extends EntryTable {

    /** The heap for an entry in the tree, without its bytes. */
    static final int ENTRY_OVERHEAD_BYTES = 96;

    /** An entry of a peer that grows by at most this is accepted beyond the limit: a job's run has begun or ended. */
    private static final int SMALL_GROWTH = 1_024;

    private final DurableRules rules;
    private final MemoryBudget memory;
    private final ReplicaHistory history;
    private final LineageMerge lineageMerge;
    private final TombstoneRetention tombstones;

    /** Null if the node has no shared store. */
    private final @Nullable BucketDigests digests;

    final FutureEntries future;

    /** Removals that clear are dropped at the end of a sweep, when the entries that they end are gone. */
    private final List<ReplicaEntry> dueClears = new ArrayList<>();

    /** Whether an archived clear has come during this sweep, which may have passed the entries that it removes. */
    private boolean clearArrived;

    /** Whether a clear has come since the last sweep began, and whether the capacity that it frees is needed soon. */
    private boolean cleared;

    private boolean clearIsUrgent;
    private long overflows;
    private boolean hadData;

    /** Whether a sweep is running. What it changes, the next start would change again. */
    private boolean sweeping;

    DurableEntryTable(
            ReplicaConfig config,
            ReplicaPolicy policy,
            DurableRules rules,
            SyncPorts ports,
            Consumer<ReplicaOutput> outputs) {
        super(policy, outputs, Replica.MAX_ENTRIES);
        this.rules = rules;
        this.future = new FutureEntries(this, ports);
        this.memory = ports.memory();
        this.history = new ReplicaHistory(ports.wallMillis(), outputs);
        this.lineageMerge = new LineageMerge(this, ports.wallMillis());
        this.tombstones = new TombstoneRetention(config, rules, ports);
        this.digests = ports.reconcileMillis() == 0 ? null : new BucketDigests();
    }

    ReplicaHistory history() {
        return history;
    }

    LineageMerge lineageMerge() {
        return lineageMerge;
    }

    DurableRules rules() {
        return rules;
    }

    BucketDigests digests() {
        return Objects.requireNonNull(digests, "the node has no shared store");
    }

    /** An entry of this table as a row of the shared store. */
    SharedRow row(ReplicaEntry entry) {
        return SharedRow.of(entry, rules.isRemoval(entry));
    }

    /** Writes the key to the shared store. If a later entry has won, the caller waits for that entry to be stored. */
    @Override
    void onPut(ByteString key) {
        future.remove(key);
        ReplicaEntry held = tree.get(key);
        if (held != null && isValue(held)) {
            history.onWritten();
        }
        if (held != null && digests != null) {
            outputs.accept(new SyncOutput.OfSharedStore(new SharedStoreOutput.Write(row(held))));
        }
    }

    /** Whether an entry is one that may be set aside: neither a removal nor a job. */
    boolean isValue(ReplicaEntry entry) {
        return !rules.isRemoval(entry) && rules.changedAt(entry) != 0;
    }

    /** Whether an entry is a value that this copy lacks, and so old that the tombstone of its removal may be gone. */
    boolean mayHaveBeenRemoved(ReplicaEntry entry) {
        long changedAt = rules.changedAt(entry);
        return (changedAt <= history.horizon() || !tombstones.isEarly(changedAt))
                && isValue(entry)
                && tree.get(entry.key()) == null;
    }

    /** Whether it has ever held a value or a removal. Jobs do not count: every node writes them at its start. */
    boolean hasHadData() {
        return hadData || history.horizon() != 0;
    }

    /** Drops no tombstone by its age for that long. */
    void holdTombstones(long millis) {
        tombstones.hold(millis);
    }

    int tombstones() {
        return tombstones.count();
    }

    TombstoneRetention retention() {
        return tombstones;
    }

    /**
     * Whether this copy and the peer should have the same archive. After an early drop, equal horizons do not show
     * that.
     */
    boolean hasSameArchiveAs(ReplicaSummary peer) {
        return peer.horizon() == history.horizon() && (peer.horizon() == 0 || !tombstones.isEarly(peer.horizon()));
    }

    /** How many entries of other nodes were refused for lack of capacity. */
    long overflows() {
        return overflows;
    }

    /** Whether values take no more than this node may write. */
    boolean isWithinLimit() {
        return memory.used() <= memory.max() && countedEntries() < maxEntries;
    }

    /** Whether this node may write a value of that size. One that is no larger than the present one always fits. */
    boolean fits(ByteString key, int valueBytes) {
        ReplicaEntry before = tree.get(key);
        ByteString former = before == null || rules.isRemoval(before) ? null : before.value();
        long growth = former == null ? ENTRY_OVERHEAD_BYTES + key.size() + valueBytes : valueBytes - former.size();
        return growth <= 0 || memory.used() + growth <= memory.max();
    }

    @Override
    boolean merge(NodeId from, ReplicaEntry received) {
        ReplicaEntry entry = normalize(received);
        ReplicaEntry before = tree.get(entry.key());
        if (policy.isExpired(entry) || !wins(entry, before)) {
            return false;
        }
        if (rules.isRemoval(entry)) {
            boolean behind = tombstones.isBeforeHorizon(entry, history.horizon());
            if (before != null || (behind && rules.isClear(entry) && rules.clearsAny(entry))) {
                tombstones.onApplied(entry);
            } else if (behind) {
                return false;
            }
        }
        if (!hasCapacity(before, entry) || !fitsInMemory(before, entry)) {
            overflows++;
            refuse(from, entry, ReplicaPolicy.Refusal.FULL);
            return false;
        }
        lineageMerge.beforeMerge(before, entry);
        replace(before, entry);
        return true;
    }

    /** An entry in the form in which this node holds it. Only removals are archived, whatever another node says. */
    private ReplicaEntry normalize(ReplicaEntry entry) {
        if (entry.isArchived() && rules.isRemoval(entry)) {
            return entry;
        }
        if (rules.shouldArchive(entry)) {
            return rules.tombstone(entry).archived();
        }
        return entry.isArchived() ? new ReplicaEntry(entry.key(), entry.version(), entry.value()) : entry;
    }

    /** Entries of others may exceed the limit by a quarter, because nodes write at the same time. */
    private boolean fitsInMemory(@Nullable ReplicaEntry before, ReplicaEntry entry) {
        if (rules.isRemoval(entry)) {
            return true;
        }
        int former = before == null || rules.isRemoval(before) ? 0 : weight(before);
        int growth = weight(entry) - former;
        long beyond = memory.used() + growth - memory.max();
        return growth <= 0 || beyond <= memory.max() / (former != 0 && growth <= SMALL_GROWTH ? 2 : 4);
    }

    @Override
    boolean wins(ReplicaEntry entry, @Nullable ReplicaEntry before) {
        if (before != null
                && (before.isArchived() || entry.isArchived())
                && before.version().equals(entry.version())
                && rules.isRemoval(before)
                && rules.isRemoval(entry)) {
            // Two forms of one removal.
            return !before.isArchived();
        }
        return super.wins(entry, before);
    }

    @Override
    boolean hasCapacity(@Nullable ReplicaEntry before, ReplicaEntry entry) {
        boolean counts = !rules.isRemoval(entry) && (before == null || rules.isRemoval(before));
        return (!counts || countedEntries() < maxEntries) && (before != null || !tree.isFullAt(entry.keyHash()));
    }

    @Override
    int countedEntries() {
        return tree.size() - tombstones.count();
    }

    /**
     * Takes entries from the disk, however much heap they need. Refused entries stay there.
     */
    void restore(NodeId self, List<ReplicaEntry> entries) {
        for (ReplicaEntry entry : entries) {
            if (entry.key().equals(ReplicaHistory.KEY)) {
                history.restore(entry);
                tombstones.onRestarted();
                future.onHistoryRestored();
            } else {
                future.onStored(entry);
                if (isValid(self, entry)) {
                    restore(entry);
                }
            }
        }
    }

    private void restore(ReplicaEntry stored) {
        history.onEntryRestored(rules.changedAt(stored));
        ReplicaEntry entry = normalize(stored);
        ReplicaEntry before = tree.get(entry.key());
        if (policy.isExpired(entry) || !wins(entry, before)) {
            outputs.accept(new ReplicaOutput.Keep(entry.key(), before, false, true));
            return;
        }
        tree.put(entry);
        account(before, entry);
        if (before != null || entry.isArchived() != stored.isArchived()) {
            outputs.accept(new ReplicaOutput.Keep(entry.key(), entry, false, true));
        }
        outputs.accept(new ReplicaOutput.Changed(before, entry));
    }

    @Override
    void onChanged(@Nullable ReplicaEntry before, @Nullable ReplicaEntry after) {
        future.onChanged(before, after);
        account(before, after);
        if (after != null) {
            history.beforeWrite();
            if (!future.isProvisional(after)) {
                outputs.accept(new ReplicaOutput.Keep(after.key(), after, before == null, sweeping));
            }
        } else if (before != null) {
            outputs.accept(new ReplicaOutput.Keep(before.key(), null, false, sweeping));
        }
    }

    private void account(@Nullable ReplicaEntry before, @Nullable ReplicaEntry after) {
        if (before != null) {
            count(before, -1);
        }
        if (after != null) {
            count(after, 1);
            hadData = hadData || rules.changedAt(after) != 0;
            if (rules.isClear(after) && !after.equals(before)) {
                cleared = true;
                clearArrived |= after.isArchived();
                clearIsUrgent |= memory.used() > memory.max() / 2 || countedEntries() > maxEntries / 4;
            }
        }
    }

    private void count(ReplicaEntry entry, int sign) {
        if (digests != null) {
            digests.count(row(entry), sign);
        }
        if (rules.isRemoval(entry)) {
            tombstones.count(entry, weight(entry), sign);
        } else {
            memory.forceReserve((long) sign * weight(entry));
        }
    }

    private int weight(ReplicaEntry entry) {
        return ENTRY_OVERHEAD_BYTES + entry.bytes() + (entry.isArchived() ? 0 : rules.overhead(entry));
    }

    @Override
    List<ReplicaEntry> removalsOf(ReplicaEntry remote) {
        ReplicaEntry local = tree.get(remote.key());
        if (isActiveOnlyAtPeer(remote, local)) {
            return List.of(rules.tombstone(remote).archived());
        }
        if (local != null) {
            return local.isArchived() && isOlder(remote, local) ? List.of(local) : List.of();
        }
        ByteString clearKey = rules.clearKey(remote);
        ReplicaEntry clear = clearKey == null ? null : tree.get(clearKey);
        if (clear == null || !clear.isArchived() || !isOlder(remote, clear)) {
            return List.of();
        }
        return List.of(clear);
    }

    /** Whether this node has archived or dropped a removal early, which the peer would send in every session. */
    private boolean isActiveOnlyAtPeer(ReplicaEntry remote, @Nullable ReplicaEntry local) {
        return !remote.isArchived()
                && (local == null || (local.isArchived() && local.version().equals(remote.version())))
                && remote.isWithinBounds()
                && policy.refusal(remote).isEmpty()
                && rules.isRemoval(remote)
                && !rules.shouldArchive(remote)
                && (local != null || tombstones.isBeforeHorizon(remote, history.horizon()));
    }

    /** A peer that asks for a removal so late has archived or dropped it, and would ask in every session. */
    @Override
    void onPushedWithoutArchive(ReplicaEntry entry) {
        if (!entry.isArchived() && rules.isRemoval(entry) && tombstones.hasSpread(rules.changedAt(entry))) {
            archive(entry);
        }
    }

    /** Archives the entry of a key if that is due, without waiting for a sweep. */
    void archiveIfDue(ByteString key) {
        ReplicaEntry entry = tree.get(key);
        if (entry != null && !entry.isArchived() && rules.shouldArchive(entry)) {
            archive(entry);
        }
    }

    private void archive(ReplicaEntry entry) {
        if (entry.equals(tree.get(entry.key()))) {
            whileSweeping(() -> replace(entry, rules.tombstone(entry).archived()));
        }
    }

    static boolean isOlder(ReplicaEntry entry, ReplicaEntry other) {
        return ByteString.unsignedLexicographicalComparator().compare(entry.version(), other.version()) < 0;
    }

    /** Moves entries to a file of their own, unless they were replaced. Returns how many. */
    int setAside(Collection<ReplicaEntry> entries) {
        List<ReplicaEntry> held = entries.stream()
                .filter(entry -> entry.equals(tree.get(entry.key())))
                .toList();
        if (!held.isEmpty()) {
            outputs.accept(new SyncOutput.SetAside(held));
            held.forEach(this::expire);
        }
        return held.size();
    }

    @Override
    boolean isCleared(ReplicaEntry entry) {
        return policy.isExpired(entry);
    }

    @Override
    boolean isSweepUrgent() {
        return clearIsUrgent || tombstones.isOverLimit();
    }

    @Override
    boolean isBorrowing() {
        return tombstones.borrowed() > 0;
    }

    @Override
    DigestTree.Scope beginSweep() {
        clearArrived = false;
        clearIsUrgent = false;
        boolean withArchive = tombstones.planSweep(tree, cleared, history.horizon());
        cleared = false;
        return withArchive ? DigestTree.Scope.EXPIRABLE : DigestTree.Scope.ACTIVE;
    }

    @Override
    void sweep(List<ReplicaEntry> entries) {
        whileSweeping(() -> sweepEntries(entries));
    }

    private void whileSweeping(Runnable changes) {
        sweeping = true;
        try {
            changes.run();
        } finally {
            sweeping = false;
        }
    }

    private void sweepEntries(List<ReplicaEntry> entries) {
        List<ReplicaEntry> due = new ArrayList<>();
        for (ReplicaEntry entry : entries) {
            boolean removal = entry.isArchived() || rules.isRemoval(entry);
            if (policy.isExpired(entry)) {
                expire(entry);
            } else if (removal && !rules.isClear(entry) && tombstones.isDue(entry)) {
                due.add(entry);
            } else if (!entry.isArchived()) {
                if ((removal && tombstones.archivesEarly()) || rules.shouldArchive(entry)) {
                    replace(entry, rules.tombstone(entry).archived());
                }
            } else {
                tombstones.onRetained(entry);
                if (tombstones.isDue(entry)) {
                    dueClears.add(entry);
                }
            }
        }
        drop(due);
    }

    @Override
    void endSweep() {
        if (!clearArrived) {
            whileSweeping(() -> drop(dueClears));
        }
        dueClears.clear();
        tombstones.endSweep().ifPresent(notice -> outputs.accept(new SyncOutput.Report(notice)));
    }

    /** The horizon is written first, so that the disk never lacks a tombstone that the horizon does not cover. */
    void drop(List<ReplicaEntry> removals) {
        if (history.raiseHorizon(
                removals.stream().mapToLong(rules::changedAt).max().orElse(0))) {
            history.save();
        }
        removals.forEach(removal -> tombstones.onDropped(rules.changedAt(removal)));
        removals.forEach(this::expire);
    }
}
