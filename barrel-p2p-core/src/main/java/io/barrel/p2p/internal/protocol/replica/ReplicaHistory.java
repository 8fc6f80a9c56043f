package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The history of this node's copy of a durable replica, which decides whether it can be merged with another
 * (docs/contributing/protocol.md, After a downtime). It is on disk as an entry without a key, if any other entry is.
 * Times are in milliseconds since 1970. On the loop.
 */
final class ReplicaHistory {

    /** No entry has this key. */
    static final ByteString KEY = ByteString.EMPTY;

    /** How often a node records that it runs. */
    static final long CHECKPOINT_MILLIS = 60_000;

    /** Release 2 keeps a record of 16 + 24 n bytes under the same key, and ignores one of this length. */
    private static final int BYTES = 6 * Long.BYTES;

    /** The value of the record of a copy that {@link #hadAllMembers}. Only the date of a backup depends on it. */
    private static final ByteString HAD_ALL_MEMBERS = ByteString.copyFrom(new byte[] {1});

    private final LongSupplier wallMillis;
    private final Consumer<ReplicaOutput> outputs;
    private long lineage;
    private long lineageSince;
    private long horizon;
    private long ranUntil;

    /** The lineage that this copy would begin; 0 if none is drawn. Nodes that start together agree on the least. */
    private long proposal;

    /** When the first downtime or pause began that no peer has cleared; 0 if there is none. */
    private long downSince;

    /** Whether that downtime was long. On disk, a short one has a negative time, which release 4 takes for none. */
    private boolean wasLong;

    /** When the last long downtime ended, if this process has seen that; otherwise 0. */
    private long downUntil;

    /** Whether all nodes that may have run during that downtime were present when this copy was synchronized. */
    private boolean hadAllMembers;

    /** Whether a sync session with a synchronized peer has completed since the last downtime. */
    private boolean compared;

    /** A synchronized peer got all that this copy had at that time. */
    private long confirmedAt;

    /** When this node last wrote a value since its start. */
    private long writtenAt = Long.MIN_VALUE;

    /** When this copy last took the horizon of another; 0 if it has not since the start. */
    private long adoptedAt;

    private long ageAtStart;
    private boolean started;
    private boolean onDisk;
    private boolean rewriting;

    ReplicaHistory(LongSupplier wallMillis, Consumer<ReplicaOutput> outputs) {
        this.wallMillis = wallMillis;
        this.outputs = outputs;
    }

    long lineage() {
        return lineage;
    }

    long lineageSince() {
        return lineageSince;
    }

    long horizon() {
        return horizon;
    }

    boolean isStarted() {
        return started;
    }

    /** For how many milliseconds the disk had not been used when this node started. */
    long ageAtStart() {
        return ageAtStart;
    }

    long confirmedAt() {
        return confirmedAt;
    }

    boolean isOnDisk() {
        return onDisk;
    }

    /** Reads the record from disk. A copy with a record of another form has no lineage, so it is never stale. */
    void restore(ReplicaEntry record) {
        onDisk = true;
        ByteBuffer numbers = record.version().asReadOnlyByteBuffer();
        if (numbers.remaining() == BYTES) {
            lineage = numbers.getLong();
            lineageSince = numbers.getLong();
            horizon = numbers.getLong();
            ranUntil = Math.max(ranUntil, numbers.getLong());
            long signedSince = numbers.getLong();
            downSince = Math.abs(signedSince);
            wasLong = signedSince > 0;
            confirmedAt = numbers.getLong();
        }
    }

    /** The same record, with an even number added to the origin of its lineage if it has one. */
    static ReplicaEntry withOriginShifted(ReplicaEntry record, int distance) {
        ByteBuffer numbers = ByteBuffer.wrap(record.version().toByteArray());
        if (numbers.remaining() == BYTES && numbers.getLong(0) != 0) {
            numbers.putInt(Integer.BYTES, numbers.getInt(Integer.BYTES) + distance);
        }
        return new ReplicaEntry(KEY, ByteString.copyFrom(numbers), record.value());
    }

    /** Until when the copy that has written a record followed its cluster. */
    static long upToDateUntil(ReplicaEntry record) {
        ReplicaHistory copy = new ReplicaHistory(() -> 0, output -> {});
        copy.restore(record);
        copy.hadAllMembers = HAD_ALL_MEMBERS.equals(record.value());
        return copy.outdatedSince() == 0 ? copy.ranUntil : copy.outdatedSince();
    }

    /** The disk has an entry of that time, so this node ran until then. */
    void onEntryRestored(long changedAt) {
        onDisk = true;
        ranUntil = Math.max(ranUntil, changedAt);
    }

    /**
     * The disk has been read: the time since the last record is a downtime.
     *
     * @param longMillis a downtime is long if it exceeds this
     */
    void onStarted(long longMillis) {
        started = true;
        ageAtStart = ranUntil == 0 ? 0 : wallMillis.getAsLong() - ranUntil;
        onDowntime(ranUntil, ageAtStart > longMillis);
    }

    /**
     * The node did not run from that time until now. An earlier downtime stays, unless the horizon has passed it, or it
     * was short and this one is long.
     */
    void onDowntime(long since, boolean isLong) {
        if (lineage != 0 && (downSince == 0 || downSince < horizon || (isLong && !wasLong))) {
            downSince = Math.max(since, horizon);
            wasLong = isLong;
        }
        downUntil = isLong ? wallMillis.getAsLong() : downUntil;
        hadAllMembers &= !isLong;
        compared = false;
        save();
    }

    /** Whether this copy sets aside what a peer lacks. After a short downtime it merges, and so keeps data. */
    boolean isStaleRelativeTo(ReplicaSummary peer) {
        return wasLong && mayHaveMissedRemovalsOf(peer);
    }

    /**
     * Whether this copy may have missed removals that a peer has dropped. If its own horizon is later than its
     * downtime, it has run for a whole tombstone retention and keeps everything; so of two copies at most one is stale.
     */
    private boolean mayHaveMissedRemovalsOf(ReplicaSummary peer) {
        return !peer.full()
                && hasOpenDowntime()
                && (lineage == 0 ? peer.lineage() != 0 : peer.lineage() == lineage)
                && downSince < peer.horizon();
    }

    private boolean hasOpenDowntime() {
        return downSince != 0 && (lineage == 0 || horizon <= downSince);
    }

    /** A peer has sent its summary, and its entries may follow. They make a new copy as outdated as that peer is. */
    void onSummary(ReplicaSummary peer) {
        if (lineage == 0 && peer.outdatedSince() != 0 && (downSince == 0 || peer.outdatedSince() < downSince)) {
            downSince = peer.outdatedSince();
            downUntil = wallMillis.getAsLong();
            wasLong = true;
            save();
        }
    }

    /** Whether an entry of a stale copy may have been removed during the downtime. */
    boolean isInDoubt(long changedAt, boolean writtenLocally) {
        return changedAt != 0 && changedAt <= downSince && (!writtenLocally || isConfirmed(changedAt));
    }

    /** Whether another copy has got what this node wrote at that time. */
    boolean isConfirmed(long changedAt) {
        return changedAt != 0 && changedAt < confirmedAt;
    }

    /** Whether an entry of that time is from after the downtime. */
    boolean isAfterDowntime(long changedAt) {
        return changedAt > Math.max(downSince, downUntil);
    }

    /**
     * A sync session has completed, so this copy has the removals of another, whose summary may be unknown. Only a copy
     * of the same origin that ran during a long downtime clears it.
     */
    void onSyncCompleted(@Nullable ReplicaSummary peer) {
        if (!wasLong && peer != null && mayHaveMissedRemovalsOf(peer)) {
            outputs.accept(new SyncOutput.Report(new SyncNotice.MergedDespiteHorizon(downSince, peer.horizon())));
        }
        compared = true;
        if (peer != null && outdatedSince() != 0 && (lineage == 0 || peer.outdatedSince() != 0 || !hasOriginOf(peer))) {
            shortenDowntime(peer);
        } else if (downSince != 0) {
            downSince = 0;
            save();
        }
    }

    /** This copy has all removals of another, synchronized or not, so it has missed no more than that one has. */
    void shortenDowntime(ReplicaSummary peer) {
        if (outdatedSince() != 0 && lineage == 0) {
            inherit(peer);
        } else if (outdatedSince() != 0 && hasOriginOf(peer) && peer.outdatedSince() > downSince) {
            downSince = peer.outdatedSince();
            save();
        }
    }

    private boolean hasOriginOf(ReplicaSummary peer) {
        return peer.lineage() != 0 && !isForeign(peer);
    }

    /** This copy has what all recorded members have, so nobody else has run during its downtime. */
    void onAllMembersCopied() {
        boolean wasOutdated = outdatedSince() != 0;
        hadAllMembers = true;
        if (wasOutdated) {
            compared = false;
            save();
        }
    }

    /** As {@link ReplicaSummary#outdatedSince}. */
    long outdatedSince() {
        return wasLong && !hadAllMembers && hasOpenDowntime() ? downSince : 0;
    }

    /** Whether a downtime is on record, and no synchronized peer has been asked since. */
    boolean hasUncheckedDowntime() {
        return downSince != 0 && !compared;
    }

    /** This node has written a value. No earlier confirmation covers it, even if the clock was set back. */
    void onWritten() {
        writtenAt = wallMillis.getAsLong();
        if (writtenAt < confirmedAt) {
            confirmedAt = writtenAt;
            save();
        }
    }

    boolean hasUnconfirmedWrites() {
        return writtenAt >= confirmedAt;
    }

    /** A synchronized peer or the shared store has all that this node had written by that time. */
    void onConfirmed(long at) {
        boolean isNews = hasUnconfirmedWrites();
        confirmedAt = at;
        if (isNews) {
            save();
        }
    }

    /**
     * This copy has all that a peer has. Of two lineages the older one continues, with its downtime.
     */
    void inherit(ReplicaSummary peer) {
        boolean older =
                peer.lineageSince() < lineageSince || (peer.lineageSince() == lineageSince && peer.lineage() < lineage);
        if (peer.lineage() != 0 && peer.lineage() != lineage && (lineage == 0 || older)) {
            if (lineage == 0 || isForeign(peer)) {
                downSince = lineage == 0 ? peer.outdatedSince() : 0;
                wasLong = downSince != 0;
                hadAllMembers = false;
            }
            lineage = peer.lineage();
            lineageSince = peer.lineageSince();
            adoptHorizon(peer);
        }
    }

    /** This copy has nothing that a peer has removed, so it takes that peer's horizon if that is later. */
    void adoptHorizon(ReplicaSummary peer) {
        adoptedAt = wallMillis.getAsLong();
        raiseHorizon(peer.horizon());
        save();
    }

    /** Whether entries may still arrive that their senders chose by this copy's former horizon. */
    boolean isHorizonNew() {
        return Math.abs(wallMillis.getAsLong() - adoptedAt) < AntiEntropy.RESPONSE_TIMEOUT_MILLIS;
    }

    boolean isForeign(ReplicaSummary other) {
        return areForeign(lineage, other.lineage());
    }

    /** Whether two lineages are of different origins. A {@linkplain #fork fork} keeps the lower half of the number. */
    static boolean areForeign(long one, long other) {
        return one != 0 && other != 0 && (int) one != (int) other;
    }

    /**
     * This copy has refused entries, which a peer of its lineage would take for removed. So it begins another one of
     * the same origin, unless it needs its own to be found stale.
     */
    void fork(RandomGenerator random) {
        if (lineage != 0 && !(wasLong && downSince != 0)) {
            lineage ^= (long) (random.nextInt() | 1) << Integer.SIZE;
            lineageSince = wallMillis.getAsLong();
            downSince = 0;
            save();
        }
        withdrawProposal();
    }

    /** The lineage that this copy would begin; 0 if it has one. */
    long proposal(RandomGenerator random) {
        if (lineage == 0 && proposal == 0) {
            proposal = random.nextLong() | 1;
        }
        return lineage == 0 ? proposal : 0;
    }

    void onProposal(long other) {
        if (other != 0 && (proposal == 0 || other < proposal)) {
            proposal = other;
        }
    }

    /** This copy may lack entries of the nodes that know its proposal, so it must not share their lineage. */
    void withdrawProposal() {
        proposal = 0;
    }

    /** This copy counts as that of a new node, until it inherits or begins a lineage. */
    void abandonLineage() {
        lineage = 0;
        proposal = 0;
        downSince = 0;
        save();
    }

    /** This copy is synchronized. Begins a lineage if it has not inherited one. */
    void startLineage(RandomGenerator random) {
        if (lineage == 0) {
            lineage = proposal(random);
            lineageSince = wallMillis.getAsLong();
            save();
        }
    }

    /** A tombstone of that time is dropped. Returns whether the record must be {@linkplain #save saved}. */
    boolean raiseHorizon(long time) {
        long before = horizon;
        horizon = Math.max(horizon, Math.min(time, wallMillis.getAsLong()));
        return horizon != before;
    }

    /** An entry is about to be written to disk. */
    void beforeWrite() {
        if (!onDisk) {
            onDisk = true;
            save();
        }
    }

    /** Records that this node runs, if the last checkpoint is a minute old. */
    void checkpoint() {
        if (Math.abs(wallMillis.getAsLong() - ranUntil) >= CHECKPOINT_MILLIS) {
            save();
        }
    }

    /** Has the record written to disk. */
    void save() {
        if (onDisk && !rewriting) {
            ranUntil = wallMillis.getAsLong();
            ByteBuffer numbers = ByteBuffer.allocate(BYTES)
                    .putLong(lineage)
                    .putLong(lineageSince)
                    .putLong(horizon)
                    .putLong(ranUntil)
                    .putLong(wasLong ? downSince : -downSince)
                    .putLong(confirmedAt);
            ByteString value = wasLong && downSince != 0 && hadAllMembers ? HAD_ALL_MEMBERS : null;
            outputs.accept(
                    new ReplicaOutput.Keep(KEY, new ReplicaEntry(KEY, ByteString.copyFrom(numbers.flip()), value)));
        }
    }

    /**
     * The disk has lost entries. Until all are rewritten the disk has no lineage, so that no peer relies on it. If the
     * loss is found at the start, the copy in memory has no lineage either.
     */
    void onDiskLost() {
        if (!started) {
            lineage = 0;
            downSince = 0;
        }
        rewriting = true;
        if (onDisk) {
            outputs.accept(new ReplicaOutput.Keep(KEY, null));
        }
    }

    /** The disk has all entries again. */
    void onRewritten() {
        rewriting = false;
        save();
    }
}
