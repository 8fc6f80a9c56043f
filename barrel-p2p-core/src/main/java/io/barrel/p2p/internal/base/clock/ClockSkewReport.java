package io.barrel.p2p.internal.base.clock;

import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Map;

/**
 * A report about clock skew in the cluster.
 *
 * @param subject whose clock it is about
 * @param recovered whether that clock is right again; false if it is wrong
 * @param comparison the comparison of all clocks now
 * @param nodes the other nodes it is about: those whose clocks differ, or did
 */
public record ClockSkewReport(Subject subject, boolean recovered, ClockComparison comparison, List<NodeId> nodes) {

    /** Nothing to report. */
    public static final ClockSkewReport NONE =
            new ClockSkewReport(Subject.NONE, true, new ClockComparison(false, 0, Map.of(), List.of()), List.of());

    /** Whose clock is wrong. */
    public enum Subject {
        /** Nothing to report. */
        NONE,
        /** That of this node: most others agree on another time. */
        SELF,
        /** Those of other nodes: most, this one among them, agree on another time. */
        OTHERS,
        /** That of this node or those of others: too few clocks are known to decide. */
        UNDECIDED
    }
}
