package io.barrel.p2p.roster;

import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaPolicy;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.MalformedInputException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Decides which entries of other nodes the roster accepts, and which members it removes. */
final class RosterPolicy implements ReplicaPolicy {

    /** Max members. */
    static final int MAX_MEMBERS = 65_536;

    private final LongSupplier wallMillis;
    private final long maxSkewMillis;
    private final long retentionMillis;
    private final Function<ReplicaEntry, @Nullable ReplicaEntry> held;
    private final BooleanSupplier hasRoom;

    /**
     * A policy.
     *
     * @param held returns the present entry with the same key; null if there is none
     * @param hasRoom whether another member may be added
     */
    RosterPolicy(
            LongSupplier wallMillis,
            long maxSkewMillis,
            long retentionMillis,
            Function<ReplicaEntry, @Nullable ReplicaEntry> held,
            BooleanSupplier hasRoom) {
        this.wallMillis = wallMillis;
        this.maxSkewMillis = maxSkewMillis;
        this.retentionMillis = retentionMillis;
        this.held = held;
        this.hasRoom = hasRoom;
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
        ReplicaEntry known = held.apply(entry);
        if (isAhead(member, known)) {
            return Optional.of(Refusal.CLOCK_SKEW);
        }
        return known != null || hasRoom.getAsBoolean() ? Optional.empty() : Optional.of(Refusal.FULL);
    }

    /** An incarnation that is known already was not ahead when it arrived: if it is now, the clock of this node was set back. */
    private boolean isAhead(MemberEntry member, @Nullable ReplicaEntry known) {
        long latest = wallMillis.getAsLong() + maxSkewMillis;
        boolean laterLife = isAhead(member.incarnation())
                && (known == null || RosterCodec.decode(known).incarnation() < member.incarnation());
        return laterLife || member.since() > latest;
    }

    @Override
    public boolean isAhead(ByteString version) {
        return isAhead(ReplicaPolicy.stamp(version, 0));
    }

    private boolean isAhead(long incarnation) {
        return HybridClock.millis(incarnation) > wallMillis.getAsLong() + maxSkewMillis;
    }

    /**
     * Whether an incarnation of a member has ended if the member has the other one: that is the later, or the only one that
     * is not from the future.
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
        return mayExpire(entry) && isOld(RosterCodec.decode(entry));
    }

    /** Whether an entry is older than the retention of dead members. */
    boolean isOld(MemberEntry member) {
        return wallMillis.getAsLong() - member.since() > retentionMillis;
    }
}
