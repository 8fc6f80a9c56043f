package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Counts the removals of a durable replica, and decides which of them are dropped: by their age, or the oldest because
 * there are too many. Times are in milliseconds since 1970. On the loop.
 */
final class TombstoneRetention {

    /** Archived removals may take this part of the heap for values, and the others half as much. */
    private static final int MEMORY_DIVISOR = 6;

    /** When a bound is exceeded, removals are dropped until this share of it is left. */
    private static final double LOW_WATERMARK = 0.9;

    /** How many removals are sampled to find the oldest. The tree is ordered by hash, so the first are a sample. */
    private static final int SAMPLE = 1_024;

    /** For this long after a start none is dropped by its age: after a stop of all nodes, others may start later. */
    private static final long HOLD_AFTER_START_MILLIS = 3_600_000;

    /** The same after an old removal has ended an entry here, so that it reaches the other nodes that have that entry. */
    private static final long HOLD_AFTER_LATE_REMOVAL_MILLIS = 600_000;

    /** Removals are dropped by their age in steps of at most this, so that all nodes have the same most of the time. */
    private static final long STEP_MILLIS = 600_000;

    private final DurableRules rules;
    private final LongSupplier wallMillis;
    private final long retentionMillis;
    private final int maxCount;
    private final long maxBytes;
    private int count;
    private long archivedBytes;
    private long activeBytes;
    private long heldUntil;

    /** Removals until these times are dropped by the present sweep: those of one key, and those that clear many. */
    private long cutoff;

    private long clearCutoff;
    private boolean archivesEarly;

    /** No archived removal is older than this. */
    private long oldestArchived = Long.MAX_VALUE;

    TombstoneRetention(ReplicaConfig config, DurableRules rules, SyncPorts ports) {
        this.rules = rules;
        this.wallMillis = ports.wallMillis();
        this.retentionMillis = config.tombstoneRetention().toMillis();
        this.maxCount = ports.maxTombstones();
        this.maxBytes = ports.memory().max() / MEMORY_DIVISOR;
        hold(HOLD_AFTER_START_MILLIS);
    }

    int count() {
        return count;
    }

    /** Counts a removal that takes so many bytes of heap; {@code sign} is 1 if it is added, -1 if it is removed. */
    void count(ReplicaEntry removal, int bytes, int sign) {
        count += sign;
        if (removal.isArchived()) {
            archivedBytes += (long) sign * bytes;
            if (sign > 0) {
                onRetained(removal);
            }
        } else {
            activeBytes += (long) sign * bytes;
        }
    }

    /** Whether a bound is exceeded, so that a sweep should begin at once. */
    boolean isOverLimit() {
        return count > maxCount || archivedBytes > maxBytes || activeBytes > maxBytes / 2;
    }

    /** A removal has ended an entry here. */
    void onApplied(ReplicaEntry removal) {
        if (rules.changedAt(removal) <= retentionCutoff()) {
            hold(HOLD_AFTER_LATE_REMOVAL_MILLIS);
        }
    }

    private void hold(long millis) {
        heldUntil = Math.max(heldUntil, wallMillis.getAsLong() + Math.min(millis, retentionMillis));
    }

    /** The time until which removals are older than their retention. */
    private long retentionCutoff() {
        long step = Math.min(STEP_MILLIS, retentionMillis / 10);
        return Math.floorDiv(wallMillis.getAsLong() - retentionMillis, step) * step;
    }

    /** An archived removal is kept for now. */
    void onRetained(ReplicaEntry removal) {
        oldestArchived = Math.min(oldestArchived, rules.changedAt(removal));
    }

    /**
     * Decides what the sweep that begins now drops.
     *
     * @param withArchive whether it must see the archived removals for another reason
     * @return whether it must see them; then it calls {@link #onRetained} for those that it keeps
     */
    boolean planSweep(DigestTree tree, boolean withArchive) {
        long now = wallMillis.getAsLong();
        // A hold that ends further ahead was set by a clock that was wrong.
        heldUntil = Math.min(heldUntil, now + HOLD_AFTER_START_MILLIS);
        cutoff = now < heldUntil ? 0 : retentionCutoff();
        clearCutoff = cutoff;
        int archived = tree.size() - tree.size(HashPrefix.ROOT, false);
        archivesEarly = activeBytes > maxBytes / 2 || count - archived > maxCount / 2;
        if (archived > 0 && (count > maxCount || archivedBytes > maxBytes)) {
            double byCount = (count - LOW_WATERMARK * maxCount) / archived;
            double byBytes = 1 - LOW_WATERMARK * maxBytes / archivedBytes;
            dropOldest(tree, Math.min(1, Math.max(byCount, byBytes)));
        }
        boolean all = withArchive || Math.max(cutoff, clearCutoff) >= oldestArchived;
        if (all) {
            oldestArchived = Long.MAX_VALUE;
        }
        return all;
    }

    /** Moves the cutoffs so that this share of the archived removals is dropped, those that clear last. */
    private void dropOldest(DigestTree tree, double share) {
        List<ReplicaEntry> sample = new ArrayList<>();
        tree.walk(
                DigestTree.Scope.ARCHIVED,
                HashPrefix.ROOT,
                ByteString.EMPTY,
                entry -> sample.add(entry) && sample.size() < SAMPLE);
        sample.sort(Comparator.comparing(rules::isClear).thenComparingLong(rules::changedAt));
        for (ReplicaEntry removal : sample.subList(0, (int) Math.ceil(share * sample.size()))) {
            if (rules.isClear(removal)) {
                clearCutoff = Math.max(clearCutoff, rules.changedAt(removal));
            } else {
                cutoff = Math.max(cutoff, rules.changedAt(removal));
            }
        }
    }

    /** Whether the present sweep archives all removals, because those that are not archived take too much. */
    boolean archivesEarly() {
        return archivesEarly;
    }

    /** Whether the present sweep drops a removal. */
    boolean isDue(ReplicaEntry removal) {
        return rules.changedAt(removal) <= (rules.isClear(removal) ? clearCutoff : cutoff);
    }

    /** Whether a removal of another node is one that this node has dropped, or would have. */
    boolean isBeforeHorizon(ReplicaEntry removal, long horizon) {
        return rules.isClear(removal)
                ? rules.changedAt(removal) <= Math.min(horizon, Math.max(clearCutoff, retentionCutoff()))
                : rules.changedAt(removal) <= horizon;
    }
}
