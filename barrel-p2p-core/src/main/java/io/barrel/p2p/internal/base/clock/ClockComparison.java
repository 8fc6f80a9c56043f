package io.barrel.p2p.internal.base.clock;

import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Map;

/**
 * The result of comparing the clocks of several nodes.
 *
 * @param decided whether more than half of them agree, this node's included: those are taken to be right
 * @param localAhead by how many milliseconds this node's clock is ahead of the right ones, negative if it is behind; 0
 *     if it is right or undecided
 * @param differing other nodes whose clocks are wrong, and by how many milliseconds they are ahead; if undecided, those
 *     that differ from this node's
 * @param agreeing other nodes whose clocks are right, or agree with this node's
 */
public record ClockComparison(boolean decided, long localAhead, Map<NodeId, Long> differing, List<NodeId> agreeing) {

    /** Whether all clocks agree. */
    public boolean isUnanimous() {
        return localAhead == 0 && differing.isEmpty();
    }
}
