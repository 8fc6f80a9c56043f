package io.barrel.p2p.internal.runtime.access;

import io.barrel.p2p.internal.base.clock.ClockComparison;
import io.barrel.p2p.internal.base.clock.ClockSkewReport;
import io.barrel.p2p.internal.base.clock.HumanDuration;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.clock.NodeClock;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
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
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;

/** Detects and reports clock skew between nodes, from the times reported in handshakes. On the loop. */
public final class ClockSkewMonitor {

    /** The maximum number of nodes that a problem names; the others are counted. */
    private static final int MAX_NAMES = 3;

    private static final String PEERS = "peers";
    private final Problems problems;
    private final Clock clock;
    private final HybridClock hybridClock;
    private final Consumer<NodeInput> feed;
    private ClockSkewReport report = ClockSkewReport.NONE;
    private NodeClock.Status status = NodeClock.Status.RIGHT;

    /**
     * No clock was read yet.
     *
     * @param clock the wall clock
     * @param maxSkew how far the timestamps of other nodes may be ahead of it
     * @param feed passes inputs to the machine of the node
     */
    public ClockSkewMonitor(Problems problems, Clock clock, Duration maxSkew, Consumer<NodeInput> feed) {
        this.problems = problems;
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
        return report.subject() != ClockSkewReport.Subject.NONE;
    }

    /** Follows what the node thinks of its clock. A difference also ends when the other node is gone. */
    public void onStatus(NodeClock latest) {
        if (latest.status() != status) {
            status = latest.status();
            update();
        }
        if (isSkewKnown() && !latest.hasSkewToReport()) {
            report(ClockSkewReport.NONE);
        }
    }

    /** Clock skew was detected, or has been corrected. */
    public void report(ClockSkewReport latest) {
        report = latest.recovered() ? ClockSkewReport.NONE : latest;
        update();
    }

    private void update() {
        ownProblem().ifPresentOrElse(problems::raise, () -> problems.clear(ProblemCode.WRONG_CLOCK, null));
        switch (report.subject()) {
            case NONE, SELF -> problems.clear(ProblemCode.WRONG_CLOCK, PEERS);
            case OTHERS ->
                raiseOfPeers("according to " + names(report.comparison().agreeing(), true), "there");
            case UNDECIDED -> raiseOfPeers("compared with this node's, and it is not known which is right", "on all");
        }
    }

    private Optional<Problem> ownProblem() {
        if (report.subject() == ClockSkewReport.Subject.SELF && status != NodeClock.Status.CONTRADICTED) {
            ClockComparison verdict = report.comparison();
            return own("This node's clock is " + difference(verdict.localAhead()) + ", according to "
                    + names(verdict.agreeing(), false) + ". Others refuse this node"
                    + (status == NodeClock.Status.WRONG ? ", and it refuses writes." : "."));
        }
        return switch (status) {
            case RIGHT -> Optional.empty();
            case CONTRADICTED ->
                own("This node's clock has jumped to " + clock.instant() + ", which its peers or its database"
                        + " contradict. It keeps its former time, but new peers refuse it.");
            case WRONG -> own("This node refuses writes, because its clock differs from those of its peers.");
        };
    }

    private static Optional<Problem> own(String cause) {
        return Optional.of(ProblemCode.WRONG_CLOCK.error(null, cause, "Run NTP on all hosts. No restart is needed."));
    }

    private void raiseOfPeers(String evidence, String where) {
        problems.raise(ProblemCode.WRONG_CLOCK.warning(
                PEERS,
                "The clock of " + differences(report) + ", " + evidence + ". These nodes refuse each other.",
                "Run NTP " + where + "."));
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
