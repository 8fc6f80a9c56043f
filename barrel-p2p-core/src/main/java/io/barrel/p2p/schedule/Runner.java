package io.barrel.p2p.schedule;

import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.Standing;
import io.barrel.p2p.wire.NodeId;

/**
 * The node and incarnation that runs an occurrence.
 *
 * @param node its name
 * @param life its incarnation
 * @param since when it began the run, in milliseconds since 1970
 */
record Runner(NodeId node, long life, long since) {

    /** How long to wait after a node has left or taken a new incarnation: what became of its runs may become known later than that. */
    private static final long OUTDATED_MILLIS = 2_000;

    /** How long to wait for the end of a run if the roster does not know its node. */
    private static final long UNKNOWN_MILLIS = 60_000;

    boolean is(NodeId other, long otherLife) {
        return node.equals(other) && life == otherLife;
    }

    /**
     * How long to wait for the end of the run; {@link Long#MAX_VALUE} if its node is alive. On the loop.
     *
     * @param incarnation the current incarnation of the local node
     */
    long graceMillis(PartPorts ports, long incarnation) {
        Standing standing = node.equals(ports.self())
                ? new Standing(incarnation, true, false)
                : ports.roster().apply(node);
        if (standing == null) {
            return UNKNOWN_MILLIS;
        }
        if (!standing.present()) {
            return standing.left() ? OUTDATED_MILLIS : 0;
        }
        return ports.clock().isLater(standing.incarnation(), life) ? OUTDATED_MILLIS : Long.MAX_VALUE;
    }
}
