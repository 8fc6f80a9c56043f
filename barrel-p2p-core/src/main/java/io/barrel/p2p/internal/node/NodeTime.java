package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.base.clock.ClockSkewReport;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.clock.NodeClock;
import io.barrel.p2p.internal.protocol.swim.RosterLinks;
import io.barrel.p2p.wire.NodeId;
import java.util.function.Consumer;

/** The time of a node: notices when its clock was set, and whether its incarnation is from the future. */
final class NodeTime {

    private final NodeClock clock;
    private final HybridClock hybridClock;
    private final HybridClock dataClock;
    private final RosterLinks links;
    private final Consumer<NodeOutput> outputs;
    private long incarnation;

    NodeTime(NodeSettings settings, NodePorts ports, Consumer<NodeOutput> outputs) {
        this.links = ports.links();
        this.outputs = outputs;
        this.incarnation = settings.incarnation();
        this.clock = new NodeClock(
                ports.wallMillis(),
                settings.replica().maxClockSkew().toMillis(),
                settings.maxClockDifferenceMillis(),
                HybridClock.millis(incarnation));
        this.hybridClock = new HybridClock(clock::millis, settings.replica().maxClockSkew());
        // Entries of this node must be later than the incarnation that writes them.
        hybridClock.advanceTo(incarnation);
        this.dataClock = new HybridClock(clock::millis, settings.replica().maxClockSkew());
    }

    /**
     * Makes the timestamps of maps and reminders. It continues from the entries on disk. The other clock continues
     * from a
     * reserve that is seconds ahead after a restart, so its writes would win over later removals on other nodes.
     */
    HybridClock dataClock() {
        return dataClock;
    }

    /** Makes the timestamps of entries that this node writes. */
    HybridClock hybridClock() {
        return hybridClock;
    }

    /** The time of day, corrected by what is known of this node's clock. */
    long millis() {
        return clock.millis();
    }

    /** The time of the wall clock, right or wrong, for other nodes. */
    long wallMillis() {
        return clock.wallMillis();
    }

    /** Whether the clock is so far ahead that others refuse what this node writes. */
    boolean isTooFarAhead() {
        return clock.isTooFarAhead();
    }

    /** The clock of another node was read. A linked node reports its time itself, and only that counts. */
    void onPeerClock(NodeId node, long wallMillis, boolean authenticated) {
        if (authenticated || !links.isLinked(node)) {
            clock.onPeerClock(node, wallMillis, authenticated);
        }
    }

    /** This node continues with another incarnation, because others knew it by a later one. */
    void adopt(long later) {
        incarnation = later;
    }

    /** What has happened to the clock. */
    enum Change {
        /** Nothing important. */
        NONE,
        /** It was set, and neighbours should learn of it. */
        STEPPED,
        /** It was ahead and is right now: this node continues with {@link #incarnation}. */
        SET_BACK
    }

    /** Checks the clock. */
    Change check(long now) {
        long ahead = clock.check(now);
        ClockSkewReport report = clock.nextReport();
        if (report.subject() != ClockSkewReport.Subject.NONE) {
            outputs.accept(new NodeOutput.ClockSkewReported(report));
        }
        if (ahead == 0) {
            return clock.hasStepped() ? Change.STEPPED : Change.NONE;
        }
        hybridClock.resetIfAhead();
        dataClock.resetIfAhead();
        if (hybridClock.isAhead(incarnation)) {
            incarnation = hybridClock.now();
        }
        outputs.accept(new NodeOutput.ClockSetBack(incarnation, ahead));
        return Change.SET_BACK;
    }

    long incarnation() {
        return incarnation;
    }
}
