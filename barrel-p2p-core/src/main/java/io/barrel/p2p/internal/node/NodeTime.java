package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.base.clock.ClockSkewReport;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.clock.NodeClock;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.protocol.ProtocolInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy;
import io.barrel.p2p.internal.protocol.swim.RosterLinks;

/** The time of a node: notices pauses and steps of its clock, and whether its incarnation is from the future. */
final class NodeTime {

    /** While its clock is disputed, a node asks for the time with exponential backoff, up to this interval. */
    private static final long MAX_ASK_MILLIS = 8_000;

    private final NodeClock clock;
    private final PauseDetector.Watch pauses;
    private final HybridClock hybridClock;
    private final HybridClock dataClock;
    private final RosterLinks links;
    private final NodeEffects effects;
    private long incarnation;
    private long askAt;
    private long askInterval = PauseDetector.HEARTBEAT_MILLIS;
    private boolean stepped;

    NodeTime(NodeSettings settings, NodePorts ports, NodeEffects effects) {
        this.links = ports.links();
        this.effects = effects;
        this.incarnation = settings.incarnation();
        this.clock = new NodeClock(
                ports.wallMillis(),
                settings.replica().maxClockSkew().toMillis(),
                settings.maxClockDifferenceMillis(),
                HybridClock.millis(incarnation));
        this.pauses = clock.pauses().watch(PauseDetector.FAILOVER_MILLIS);
        this.hybridClock = new HybridClock(clock::millis, settings.replica().maxClockSkew());
        // Entries of this node must be later than the incarnation that writes them.
        hybridClock.advanceTo(incarnation);
        this.dataClock = new HybridClock(clock::millis, settings.replica().maxClockSkew());
    }

    /**
     * Makes the timestamps of maps and reminders. This clock continues from the entries on disk. {@link #hybridClock}
     * continues from a reserve that is seconds ahead after a restart, so writes with its timestamps would win over
     * later removals on other nodes.
     */
    HybridClock dataClock() {
        return dataClock;
    }

    /** Makes the timestamps of entries that this node writes. */
    HybridClock hybridClock() {
        return hybridClock;
    }

    NodeClock clock() {
        return clock;
    }

    /**
     * Reads a peer's time from a handshake. A refused handshake is ignored if a node of that name is linked, because
     * only the time that the linked node reports counts.
     */
    private void readHandshake(ProtocolInput input) {
        if (input instanceof NodeInput.ClockRead read && (read.authenticated() || !links.isLinked(read.node()))) {
            clock.onPeerClock(
                    read.node(),
                    read.wallMillis(),
                    read.authenticated() ? NodeClock.Source.HANDSHAKE : NodeClock.Source.REFUSED_HANDSHAKE);
        }
    }

    private void readMessage(ProtocolInput input) {
        if (input instanceof NodeInput.Received received && received.message() instanceof ReplicaFrame frame) {
            if (frame.wallMillis() != 0) {
                clock.onPeerClock(received.from().node(), frame.wallMillis(), NodeClock.Source.MESSAGE);
            }
            if (frame.message() instanceof ReplicaMessage.Declined declined
                    && declined.refusal().equals(ReplicaPolicy.Refusal.CLOCK_SKEW.label())) {
                clock.onTimestampRefused();
            }
        }
    }

    /** Whether to ask other clocks for the time now. */
    boolean shouldAsk(long now) {
        if (!stepped && (now < askAt || !clock.isDisputed())) {
            return false;
        }
        askInterval = stepped ? PauseDetector.HEARTBEAT_MILLIS : Math.min(2 * askInterval, MAX_ASK_MILLIS);
        askAt = now + askInterval;
        return true;
    }

    /** This node continues with another incarnation, because others knew it by a later one. */
    void adopt(long later) {
        incarnation = later;
    }

    /** What has happened to the clock. */
    enum Change {
        /** The clock has advanced normally. */
        NONE,
        /** The node has resumed after a pause, or a doubt about whether it has paused has begun or ended. */
        RESUMED,
        /** The clock was set, and the neighbours should learn of that. */
        STEPPED,
        /** The clock was ahead and has been corrected: this node continues with {@link #incarnation}. */
        SET_BACK
    }

    /** Checks the clock before an input is handled. */
    Change check(ProtocolInput input, long now, NodeClock.Witnesses witnesses) {
        boolean wasInDoubt = clock.pauses().isTimeInDoubt();
        stepped = clock.advance(now);
        readHandshake(input);
        readMessage(input);
        if (input instanceof NodeInput.DatabaseClockRead read) {
            clock.onDatabaseClock(read.wallMillis());
        }
        long step = clock.decide(witnesses);
        boolean resumed = pauses.poll() != null || wasInDoubt != clock.pauses().isTimeInDoubt();
        ClockSkewReport report = clock.nextReport();
        if (report.subject() != ClockSkewReport.Subject.NONE) {
            effects.onClockSkew(report);
        }
        if (step >= 0) {
            return stepped || step > 0 ? Change.STEPPED : resumed ? Change.RESUMED : Change.NONE;
        }
        hybridClock.resetIfAhead();
        if (witnesses.connected() > 0) {
            dataClock.resetIfAhead();
        } else {
            // The former time may have been the right one. Maps and reminders keep their timestamps until a peer
            // reports its time.
            dataClock.trust(dataClock.highWater());
        }
        if (hybridClock.isAhead(incarnation)) {
            incarnation = hybridClock.now();
        }
        effects.onClockSetBack(incarnation, -step);
        return Change.SET_BACK;
    }

    long incarnation() {
        return incarnation;
    }
}
