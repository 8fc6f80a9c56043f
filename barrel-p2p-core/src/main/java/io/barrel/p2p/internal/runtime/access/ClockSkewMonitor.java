package io.barrel.p2p.internal.runtime.access;

import io.barrel.p2p.internal.base.clock.ClockComparison;
import io.barrel.p2p.internal.base.clock.ClockSkewReport;
import io.barrel.p2p.internal.base.clock.HumanDuration;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.clock.NodeClock;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects and logs clock skew between nodes, from the times reported in handshakes. On the loop. */
public final class ClockSkewMonitor {

    /** The maximum number of nodes that a line names; the others are counted. */
    private static final int MAX_NAMES = 3;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.access.Clocks");

    private final NodeId self;
    private final Clock clock;
    private final HybridClock hybridClock;
    private final Consumer<NodeInput> feed;
    private boolean skewKnown;
    private NodeClock.Status status = NodeClock.Status.RIGHT;

    /**
     * No clock was read yet.
     *
     * @param clock the wall clock
     * @param maxSkew how far the timestamps of other nodes may be ahead of it
     * @param feed passes inputs to the machine of the node
     */
    public ClockSkewMonitor(NodeId self, Clock clock, Duration maxSkew, Consumer<NodeInput> feed) {
        this.self = self;
        this.clock = clock;
        this.feed = feed;
        this.hybridClock = new HybridClock(clock::millis, maxSkew);
    }

    /**
     * Compares two incarnations of a node: positive if the first is the later start, negative if the second is. One
     * that lies in the future counts as earlier than any other.
     */
    public int compareIncarnations(long incarnation, long other) {
        return incarnation == other ? 0 : hybridClock.isLater(incarnation, other) ? 1 : -1;
    }

    /**
     * A handshake is about to begin: if the clock was corrected a moment ago, the peer must not get an incarnation that
     * lies in the future.
     */
    void beforeHandshake() {
        feed.accept(new NodeInput.CheckClock());
    }

    /** A handshake reported the clock of a node. */
    void onClockSample(NodeId node, long aheadMillis, boolean proven) {
        feed.accept(new NodeInput.ClockRead(node, clock.millis() + aheadMillis, proven));
    }

    /** A node that was refused only because the clocks differ is dialled now and then, until they agree. */
    public void dialFailed(DialRequest dial, DialFailure failure) {
        NodeId node = dial.expected();
        if (node != null && failure.authentication() == AuthFailure.TIMESTAMP_SKEW) {
            feed.accept(new NodeInput.OfMembership(new MembershipInput.TrackLost(new Peer(node, dial.address()))));
        }
    }

    /** Whether it has already been logged that clocks differ. */
    public boolean isSkewKnown() {
        return skewKnown;
    }

    /** Logs when the node begins to disregard its clock. */
    public void onStatus(NodeClock.Status latest) {
        if (latest != status && latest == NodeClock.Status.CONTRADICTED) {
            log.atWarn()
                    .addKeyValue("node", self)
                    .log(
                            "This node's clock has jumped to {}, which its peers or its database contradict: run NTP."
                                    + " The node keeps its former time meanwhile",
                            clock.instant());
        }
        status = latest;
    }

    /** Logs that clock skew was detected, or has been corrected. */
    public void report(ClockSkewReport update) {
        skewKnown = !update.recovered();
        if (update.recovered()) {
            reportCorrected(update);
            return;
        }
        ClockComparison verdict = update.comparison();
        switch (update.subject()) {
            case SELF ->
                log.atWarn()
                        .addKeyValue("node", self)
                        .log(
                                "This node's clock is {}, according to {}: run NTP here. Until then others refuse this"
                                        + " node",
                                difference(verdict.localAhead()),
                                names(verdict.agreeing(), false));
            case OTHERS ->
                log.atWarn()
                        .addKeyValue("node", self)
                        .log(
                                "The clock of {}, according to {}: run NTP there. Until then these nodes refuse each"
                                        + " other",
                                differences(update),
                                names(verdict.agreeing(), true));
            default ->
                log.atWarn()
                        .addKeyValue("node", self)
                        .log(
                                "The clock of {}, compared with this node's, and it is not known which is right: run"
                                        + " NTP on all of them. Until they agree, these nodes refuse each other",
                                differences(update));
        }
    }

    private void reportCorrected(ClockSkewReport update) {
        if (update.subject() == ClockSkewReport.Subject.SELF) {
            log.atInfo().addKeyValue("node", self).log("This node's clock is correct again");
        } else {
            log.atInfo().addKeyValue("node", self).log("The clocks of {} agree again", names(update.nodes(), true));
        }
    }

    private static String differences(ClockSkewReport update) {
        StringJoiner all = new StringJoiner(", that of ");
        update.comparison().differing().entrySet().stream()
                .limit(MAX_NAMES)
                .forEach(node -> all.add(node.getKey() + " is " + difference(node.getValue())));
        int more = update.nodes().size() - MAX_NAMES;
        return more > 0 ? all + ", and " + more + " more differ" : all.toString();
    }

    private static String difference(long aheadMillis) {
        return HumanDuration.of(aheadMillis) + (aheadMillis > 0 ? " ahead" : " behind");
    }

    private static String names(List<NodeId> nodes, boolean withThis) {
        List<String> all = new ArrayList<>();
        if (withThis) {
            all.add("this node");
        }
        nodes.stream().limit(MAX_NAMES).forEach(node -> all.add(node.value()));
        if (nodes.size() > MAX_NAMES) {
            all.add(nodes.size() - MAX_NAMES + " more");
        }
        int last = all.size() - 1;
        return last == 0 ? all.get(0) : String.join(", ", all.subList(0, last)) + " and " + all.get(last);
    }
}
