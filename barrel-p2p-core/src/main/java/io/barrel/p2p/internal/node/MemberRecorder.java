package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.protocol.replica.LastMembers;
import io.barrel.p2p.internal.protocol.swim.RosterView;
import io.barrel.p2p.wire.NodeId;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Keeps the {@link LastMembers} on the disk of a node in service up to date. On the loop. */
final class MemberRecorder {

    /** The record is renewed at growing intervals after a change, so that its time tells the age of the disk. */
    private static final long MIN_RENEWAL_MILLIS = 120_000;

    private static final long MAX_RENEWAL_MILLIS = 3_600_000;

    private final MachineContext context;
    private final StartMachine start;
    private final RosterView roster;
    private final LongSupplier wallMillis;
    private final long maxRenewalMillis;
    private boolean isMember;
    private boolean isChanged;
    private long changedAt;
    private long savedAt;

    /** The wall clock is in milliseconds since 1970. */
    MemberRecorder(MachineContext context, StartMachine start, RosterView roster, LongSupplier wallMillis) {
        this.context = context;
        this.start = start;
        this.roster = roster;
        this.wallMillis = wallMillis;
        this.maxRenewalMillis = Math.min(
                MAX_RENEWAL_MILLIS,
                context.settings.replica().tombstoneRetention().toMillis() / 10);
    }

    /** The node begins to join, at its start or after a leave. */
    void onJoining() {
        isMember = true;
        onMembersChanged();
    }

    void onMembersChanged() {
        isChanged = true;
        changedAt = wallMillis.getAsLong();
        review();
    }

    /** Writes the record if that is due. In a burst of changes, it is written once in each heartbeat. */
    void review() {
        long renewal = Math.min(maxRenewalMillis, Math.max(MIN_RENEWAL_MILLIS, savedAt - changedAt));
        if (Math.abs(wallMillis.getAsLong() - savedAt) >= (isChanged ? PauseDetector.HEARTBEAT_MILLIS : renewal)) {
            save();
        }
    }

    /** The node leaves, and records the members that stay. */
    void onLeaving() {
        save();
        isMember = false;
    }

    /** The node is about to leave for good, so its next start is not to wait for these members. */
    void onDeparting() {
        if (isMember && !start.isProvisional() && roster.countPresent() > 1) {
            context.effects.storage().forgetMembers();
        } else {
            save();
        }
        isMember = false;
    }

    private void save() {
        if (isMember && !start.isProvisional()) {
            NodeId self = context.settings.self().node();
            isChanged = false;
            savedAt = wallMillis.getAsLong();
            Stream<NodeId> names =
                    Stream.concat(Stream.of(self), roster.present()).distinct();
            context.effects
                    .storage()
                    .saveMembers(new LastMembers(
                            savedAt, names.limit(LastMembers.MAX_NAMES).toList()));
        }
    }
}
