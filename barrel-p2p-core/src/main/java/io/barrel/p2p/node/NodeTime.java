package io.barrel.p2p.node;

import io.barrel.p2p.clock.ClockNews;
import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.clock.NodeClock;
import io.barrel.p2p.roster.RosterLinks;
import io.barrel.p2p.wire.NodeId;
import java.util.function.Consumer;

/** The time of a node: notices when its clock was set, and whether its incarnation is from the future. */
final class NodeTime {

    private final NodeClock clock;
    private final HybridClock stamps;
    private final HybridClock dataStamps;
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
        this.stamps = new HybridClock(clock::millis, settings.replica().maxClockSkew());
        // Entries of this node must be later than the incarnation that writes them.
        stamps.advanceTo(incarnation);
        this.dataStamps = new HybridClock(clock::millis, settings.replica().maxClockSkew());
    }

    /**
     * Makes the timestamps of maps and reminders. It continues from the entries on disk. The other clock continues
     * from a
     * reserve that is seconds ahead after a restart, so its writes would win over later removals on other nodes.
     */
    HybridClock dataStamps() {
        return dataStamps;
    }

    /** Makes the timestamps of entries that this node writes. */
    HybridClock stamps() {
        return stamps;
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
    void read(NodeId node, long wallMillis, boolean proven) {
        if (proven || !links.isLinked(node)) {
            clock.read(node, wallMillis, proven);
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
    Change look(long now) {
        long ahead = clock.look(now);
        ClockNews news = clock.news();
        if (news.subject() != ClockNews.Subject.NONE) {
            outputs.accept(new NodeOutput.OfClocks(news));
        }
        if (ahead == 0) {
            return clock.hasStepped() ? Change.STEPPED : Change.NONE;
        }
        stamps.forgetFuture();
        dataStamps.forgetFuture();
        if (stamps.isAhead(incarnation)) {
            incarnation = stamps.now();
        }
        outputs.accept(new NodeOutput.SetBack(incarnation, ahead));
        return Change.SET_BACK;
    }

    long incarnation() {
        return incarnation;
    }
}
