package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.wire.NodeId;

/**
 * The node and incarnation that runs an occurrence.
 *
 * @param node its name
 * @param nodeIncarnation its incarnation
 * @param since when it began the run, in milliseconds since 1970
 */
public record RunOwner(NodeId node, long nodeIncarnation, long since) {

    /** How long to wait after a node has left or taken a new incarnation: the results of its runs may arrive later. */
    private static final long OUTDATED_MILLIS = 2_000;

    /** How long to wait for the end of a run if the roster does not know its node. */
    private static final long UNKNOWN_MILLIS = 60_000;

    boolean is(NodeId other, long otherIncarnation) {
        return node.equals(other) && nodeIncarnation == otherIncarnation;
    }

    /**
     * How long to wait for the end of the run; {@link Long#MAX_VALUE} if its node is alive. On the loop.
     *
     * @param localIncarnation the current incarnation of the local node
     */
    long graceMillis(StatePorts ports, long localIncarnation) {
        MemberLiveness liveness = node.equals(ports.self())
                ? new MemberLiveness(localIncarnation, true, false)
                : ports.roster().apply(node);
        if (liveness == null) {
            // If all work is leased, the expiry of its lease shows that the run is over.
            return ports.alwaysLeased() ? OUTDATED_MILLIS : UNKNOWN_MILLIS;
        }
        if (!liveness.present()) {
            return liveness.left() ? OUTDATED_MILLIS : 0;
        }
        return ports.clock().isLater(liveness.incarnation(), nodeIncarnation) ? OUTDATED_MILLIS : Long.MAX_VALUE;
    }
}
