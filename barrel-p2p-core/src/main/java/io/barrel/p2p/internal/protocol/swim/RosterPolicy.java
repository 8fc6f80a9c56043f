package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides which entries of other nodes the roster accepts, and which members it removes. */
final class RosterPolicy implements ReplicaPolicy {

    /** Max members. */
    static final int MAX_MEMBERS = 65_536;

    /** So many members that left stay for the whole retention. Each newcomer copies them. */
    static final int KEPT_LEFT = 32;

    /** So many dead members stay: they may be alive behind a network partition, in the largest simulated cluster. */
    static final int KEPT_DEAD = 10_000;

    /** How long any departed member stays, beyond the skew of clocks: twenty default periods of anti-entropy. */
    private static final long MIN_RETENTION_MILLIS = 600_000;

    private final LongSupplier wallMillis;
    private final long maxSkewMillis;
    private final long retentionMillis;
    private final Function<ReplicaEntry, @Nullable ReplicaEntry> lookup;
    private final BooleanSupplier hasCapacity;
    private final Predicate<NodeId> shownDead;
    private long leftHorizon;
    private long deadHorizon;

    /**
     * A policy.
     *
     * @param lookup returns the present entry with the same key; null if there is none
     * @param hasCapacity whether another member may be added
     * @param shownDead whether this node shows a member as dead, whatever its entry says
     */
    RosterPolicy(
            LongSupplier wallMillis,
            long maxSkewMillis,
            long retentionMillis,
            Function<ReplicaEntry, @Nullable ReplicaEntry> lookup,
            BooleanSupplier hasCapacity,
            Predicate<NodeId> shownDead) {
        this.wallMillis = wallMillis;
        this.maxSkewMillis = maxSkewMillis;
        this.retentionMillis = retentionMillis;
        this.lookup = lookup;
        this.hasCapacity = hasCapacity;
        this.shownDead = shownDead;
    }

    @Override
    public Optional<Refusal> refusal(ReplicaEntry entry) {
        if (entry.value() != null && entry.value().size() > RosterCodec.MAX_VALUE) {
            return Optional.of(Refusal.TOO_LARGE);
        }
        MemberEntry member;
        try {
            member = RosterCodec.decode(entry);
        } catch (MalformedInputException e) {
            return Optional.of(Refusal.MALFORMED);
        }
        ReplicaEntry known = lookup.apply(entry);
        if (isAhead(member, known)) {
            return Optional.of(Refusal.CLOCK_SKEW);
        }
        return known != null || hasCapacity.getAsBoolean() ? Optional.empty() : Optional.of(Refusal.FULL);
    }

    /** A known incarnation was not ahead when it arrived: if it is now, the clock of this node was set back. */
    private boolean isAhead(MemberEntry member, @Nullable ReplicaEntry known) {
        long latest = wallMillis.getAsLong() + maxSkewMillis;
        boolean laterIncarnation = isAhead(member.incarnation())
                && (known == null || RosterCodec.incarnation(known) < member.incarnation());
        return laterIncarnation || member.since() > latest;
    }

    @Override
    public boolean isAhead(ByteString version) {
        return isAhead(ReplicaPolicy.timestamp(version, 0));
    }

    private boolean isAhead(long incarnation) {
        return HybridClock.millis(incarnation) > wallMillis.getAsLong() + maxSkewMillis;
    }

    /**
     * Whether {@code incarnation} of a member has ended, given that the member has the incarnation {@code other}. It
     * has if {@code other} is later, or is the only one of the two that is not from the future.
     */
    boolean isFormer(long incarnation, long other) {
        boolean ahead = isAhead(incarnation);
        return ahead == isAhead(other) ? incarnation < other : ahead;
    }

    @Override
    public boolean mayExpire(ReplicaEntry entry) {
        MemberStatus status = RosterCodec.status(entry);
        return status == MemberStatus.DEAD || status == MemberStatus.LEFT;
    }

    @Override
    public boolean isExpired(ReplicaEntry entry) {
        if (!mayExpire(entry)) {
            return false;
        }
        long since = RosterCodec.since(entry);
        long horizon = RosterCodec.status(entry) == MemberStatus.LEFT ? leftHorizon : deadHorizon;
        ReplicaEntry known = lookup.apply(entry);
        // News of a departure counts even if it is late: the member would stay alive otherwise.
        boolean isNews = known != null && !known.equals(entry);
        return isOld(since) || (!isNews && since < horizon);
    }

    /**
     * A node that has presumed a member dead in isolation does not know whether it is alive or dead, because it may
     * have been cut off itself. It passes the member on when the member has answered or the cluster has decided.
     */
    @Override
    public boolean isWithheld(ReplicaEntry entry) {
        return RosterCodec.status(entry).isPresent() && shownDead.test(MemberStore.nodeOf(entry.key()));
    }

    /** Lets all but the latest departed members expire. Nodes with the same entries choose the same. */
    void beforeSweep(RosterView view) {
        long latest = wallMillis.getAsLong() - MIN_RETENTION_MILLIS - 2 * maxSkewMillis;
        leftHorizon = Math.min(latest, view.nthLatest(MemberStatus.LEFT, KEPT_LEFT));
        deadHorizon = Math.min(latest, view.nthLatest(MemberStatus.DEAD, KEPT_DEAD));
    }

    /** Whether a status that began at that time is older than the retention of dead members. */
    boolean isOld(long since) {
        return wallMillis.getAsLong() - since > retentionMillis;
    }
}
