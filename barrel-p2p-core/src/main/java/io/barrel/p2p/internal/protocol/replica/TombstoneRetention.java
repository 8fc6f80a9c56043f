package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the removals of a durable replica, and decides which of them are dropped: by their age, or early because there
 * are too many. Those that a member may not have seen first borrow the heap that values leave free, and give it back as
 * values need it. Times are in milliseconds since 1970. On the loop.
 */
final class TombstoneRetention {

    /** Archived removals may take this part of the heap for values, and the others half as much. */
    private static final int MEMORY_DIVISOR = 6;

    /** When a bound is exceeded, removals are dropped until this share of it is left. */
    private static final double LOW_WATERMARK = 0.9;

    /** An early drop is reported for this long after the absence, because removed entries return with the member. */
    private static final long REPORT_MILLIS = 3_600_000;

    /** For this long after a start no removal is dropped by age: after a stop of all nodes, others may start later. */
    private static final long HOLD_AFTER_START_MILLIS = 3_600_000;

    /**
     * For this long after an old removal has ended an entry here, no removal is dropped by age, so that the old one
     * reaches the other nodes that have the entry.
     */
    private static final long HOLD_AFTER_LATE_REMOVAL_MILLIS = 600_000;

    /** Removals are dropped by their age in steps of at most this, so that all nodes have the same most of the time. */
    private static final long STEP_MILLIS = 600_000;

    private final DurableRules rules;
    private final SyncPorts ports;
    private final TombstoneCutoffs cutoffs;
    private final LongSupplier wallMillis;
    private final long retentionMillis;
    private final int maxCount;
    private final long maxBytes;
    private int count;
    private long archivedBytes;
    private long activeBytes;
    private long heldUntil;

    /** The oldest removal that has ended an entry here after its retention, during the present hold. */
    private long oldestLate = Long.MAX_VALUE;

    /** Until this time, members may be absent that this node knew before its restart. */
    private long unknownMembersUntil;

    /** All members are taken to have the removals until this time. */
    private long seenUntil = Long.MAX_VALUE;

    /** The longest absence of a dead member. A member that has left reports missed removals itself, if it returns. */
    private AbsentMembers.@Nullable Absence absence;

    private long droppedEarly;
    private long earlyHorizon;
    private SyncNotice.@Nullable DroppedEarly report;
    private long reportedUntil;

    /** The present sweep drops removals until this time by their age. */
    private long cutoff;

    private boolean dropsEarly;
    private boolean archivesEarly;

    /** No archived removal is older than this. */
    private long oldestArchived = Long.MAX_VALUE;

    TombstoneRetention(ReplicaConfig config, DurableRules rules, SyncPorts ports) {
        this.rules = rules;
        this.ports = ports;
        this.cutoffs = new TombstoneCutoffs(rules);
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
            long before = borrowed();
            archivedBytes += (long) sign * bytes;
            ports.memory().lend(borrowed() - before);
            if (sign > 0) {
                onRetained(removal);
            }
        } else {
            activeBytes += (long) sign * bytes;
        }
    }

    /** How many bytes archived removals take beyond their own part. */
    long borrowed() {
        return Math.max(0, archivedBytes - maxBytes);
    }

    /**
     * How many bytes archived removals may take now. A quarter of the free heap is not lent, because values come faster
     * than a sweep makes room. Of two replicas that both borrow, each is entitled to half.
     */
    private long room() {
        MemoryBudget memory = ports.memory();
        long free = seenUntil == Long.MAX_VALUE ? 0 : Math.max(0, memory.max() - memory.used()) / 4 * 3;
        return maxBytes + Math.max(free / 2, free - (memory.lent() - borrowed()));
    }

    /** The node has run before. */
    void onRestarted() {
        unknownMembersUntil = heldUntil;
        seenUntil = 0;
    }

    /** Whether a bound is exceeded, so that a sweep should begin at once. */
    boolean isOverLimit() {
        return count > maxCount || archivedBytes > room() || activeBytes > maxBytes / 2;
    }

    /** A removal has ended an entry here. */
    void onApplied(ReplicaEntry removal) {
        if (rules.changedAt(removal) <= retentionCutoff()) {
            oldestLate = Math.min(oldestLate, rules.changedAt(removal));
            hold(HOLD_AFTER_LATE_REMOVAL_MILLIS);
        }
    }

    void hold(long millis) {
        heldUntil = Math.max(heldUntil, wallMillis.getAsLong() + Math.min(millis, retentionMillis));
    }

    /** A peer with a later horizon has got the late removals, and holds those that others need. */
    void onLateRemovalsPassedOn() {
        oldestLate = Long.MAX_VALUE;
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
    boolean planSweep(DigestTree tree, boolean withArchive, long horizon) {
        long now = wallMillis.getAsLong();
        // A hold that ends further ahead was set by a clock that was wrong.
        heldUntil = Math.min(heldUntil, now + HOLD_AFTER_START_MILLIS);
        oldestLate = now < heldUntil ? oldestLate : Long.MAX_VALUE;
        // Peers ignore what is behind a horizon that was taken from them, so each comparison would find it again.
        long whileHeld = Math.min(horizon, oldestLate - 1);
        cutoff = Math.min(now < heldUntil ? whileHeld : now, retentionCutoff());
        absence = ports.absent().longest(horizon, now, false).orElse(null);
        AbsentMembers.Absence any = ports.absent().longest(horizon, now, true).orElse(null);
        if (now < Math.min(unknownMembersUntil, heldUntil)) {
            seenUntil = 0;
        } else if (any != null) {
            seenUntil = any.since();
        } else {
            seenUntil = ports.hasPeers().getAsBoolean() ? now - AbsentMembers.SPREAD_MILLIS : Long.MAX_VALUE;
        }
        int archived = tree.size() - tree.size(HashPrefix.ROOT, false);
        archivesEarly = activeBytes > maxBytes / 2 || count - archived > maxCount / 2;
        dropsEarly = false;
        if (archived > 0 && (count > maxCount || archivedBytes > maxBytes)) {
            double byCount = count > maxCount ? 1 - (count - LOW_WATERMARK * maxCount) / archived : 1;
            double byBytes = archivedBytes > room() ? LOW_WATERMARK * room() / archivedBytes : 1;
            double seen = LOW_WATERMARK * maxBytes / archivedBytes;
            dropsEarly = cutoffs.advance(tree, Math.min(byCount, byBytes), seen, seenUntil);
        }
        boolean all = withArchive || dropsEarly || cutoff >= oldestArchived;
        if (all) {
            oldestArchived = Long.MAX_VALUE;
        }
        return all;
    }

    /** Whether a removal of that time is younger than the retention. */
    boolean isEarly(long changedAt) {
        return changedAt > retentionCutoff();
    }

    /** Whether a removal of that time has reached all members that are not absent. */
    boolean hasSpread(long changedAt) {
        return changedAt <= wallMillis.getAsLong() - AbsentMembers.SPREAD_MILLIS;
    }

    /** Whether a removal of that time has reached all members, as of the last sweep. */
    boolean isSeenByAll(long changedAt) {
        return hasSpread(changedAt) && changedAt <= seenUntil;
    }

    void onDropped(long changedAt) {
        if (isEarly(changedAt)) {
            droppedEarly++;
            earlyHorizon = Math.max(earlyHorizon, changedAt);
        }
    }

    /** Updates the {@link #report} after a sweep, and returns it if it is to be logged. */
    Optional<SyncNotice> endSweep() {
        if (droppedEarly == 0) {
            return Optional.empty();
        }
        long now = wallMillis.getAsLong();
        NodeId member = report != null && now < reportedUntil ? report.missedBy() : null;
        boolean isNews = report == null;
        if (absence != null && absence.since() < earlyHorizon) {
            isNews = member == null;
            member = absence.member();
            reportedUntil = now + REPORT_MILLIS;
        }
        report = new SyncNotice.DroppedEarly(droppedEarly, earlyHorizon, member);
        return isNews ? Optional.of(report) : Optional.empty();
    }

    /** What was dropped early since the start; null if nothing was. */
    SyncNotice.@Nullable DroppedEarly report() {
        return report;
    }

    /** Whether the present sweep archives all removals, because those that are not archived take too much. */
    boolean archivesEarly() {
        return archivesEarly;
    }

    /** Whether the present sweep drops a removal. */
    boolean isDue(ReplicaEntry removal) {
        return rules.changedAt(removal) <= cutoff || (dropsEarly && cutoffs.covers(removal));
    }

    /** Whether a removal of another node is one that this node has dropped, or would have. */
    boolean isBeforeHorizon(ReplicaEntry removal, long horizon) {
        long changedAt = rules.changedAt(removal);
        return changedAt <= horizon && (!isEarly(changedAt) || cutoffs.covers(removal));
    }
}
