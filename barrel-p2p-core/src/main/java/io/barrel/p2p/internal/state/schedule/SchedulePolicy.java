package io.barrel.p2p.internal.state.schedule;

import io.barrel.p2p.internal.base.clock.ClockSkewException;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.replica.DurableRules;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.reminder.ReminderTopic;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The replica policy for schedules: accepts all well-formed entries. At the time that an entry names, a job expires
 * and a finished reminder is archived.
 */
final class SchedulePolicy implements ReplicaPolicy, DurableRules {

    /** The heap for the decoded state of a reminder or job, and for its place in the deadline queues. */
    private static final int OVERHEAD = 550;

    private final HybridClock clock;
    private final LongSupplier wallMillis;

    SchedulePolicy(HybridClock clock, LongSupplier wallMillis) {
        this.clock = clock;
        this.wallMillis = wallMillis;
    }

    @Override
    public Optional<Refusal> refusal(ReplicaEntry entry) {
        try {
            // What this node writes later gets a greater revision.
            clock.observe(ScheduleCodec.decode(entry).revision());
            return Optional.empty();
        } catch (ClockSkewException e) {
            return Optional.of(Refusal.CLOCK_SKEW);
        } catch (MalformedInputException e) {
            return Optional.of(Refusal.MALFORMED);
        }
    }

    @Override
    public boolean isAhead(ByteString version) {
        return clock.isAhead(ReplicaPolicy.timestamp(version, 0));
    }

    @Override
    public boolean mayExpire(ReplicaEntry entry) {
        return ScheduleCodec.forgottenFrom(entry) != 0;
    }

    /** A job needs no tombstone: one that comes back with a node that was away expires there, too. */
    @Override
    public boolean isExpired(ReplicaEntry entry) {
        return ScheduleCodec.isJob(entry) && isPast(entry);
    }

    private boolean isPast(ReplicaEntry entry) {
        long from = ScheduleCodec.forgottenFrom(entry);
        return from != 0 && wallMillis.getAsLong() > from;
    }

    /** Whether a reminder will not fire again. */
    @Override
    public boolean isRemoval(ReplicaEntry entry) {
        return !ScheduleCodec.isJob(entry) && ScheduleCodec.forgottenFrom(entry) != 0;
    }

    /** A cancellation is a new revision. A reminder that fired ends with a later step of the revision that set it. */
    @Override
    public long changedAt(ReplicaEntry entry) {
        if (ScheduleCodec.isJob(entry)) {
            return 0;
        }
        long declared = HybridClock.millis(ReplicaPolicy.timestamp(entry.version(), 0));
        long from = ScheduleCodec.isFirstStep(entry) ? 0 : ScheduleCodec.forgottenFrom(entry);
        return Math.max(declared, from - ReminderTopic.DONE_MILLIS);
    }

    /** A further step of the same revision. */
    @Override
    public boolean continues(ReplicaEntry value, ReplicaEntry later) {
        return !ScheduleCodec.isFirstStep(later)
                && ReplicaPolicy.timestamp(value.version(), 0) == ReplicaPolicy.timestamp(later.version(), 0);
    }

    @Override
    public NodeId writer(ReplicaEntry entry) {
        return ScheduleCodec.writer(entry);
    }

    @Override
    public boolean shouldArchive(ReplicaEntry entry) {
        return !ScheduleCodec.isJob(entry) && isPast(entry);
    }

    @Override
    public ReplicaEntry tombstone(ReplicaEntry entry) {
        return ScheduleCodec.tombstone(entry);
    }

    @Override
    public int overhead(ReplicaEntry entry) {
        return OVERHEAD + entry.key().size();
    }

    @Override
    public HybridClock clock() {
        return clock;
    }
}
