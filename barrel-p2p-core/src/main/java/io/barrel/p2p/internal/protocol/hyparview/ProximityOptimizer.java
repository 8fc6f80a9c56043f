package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.internal.protocol.hyparview.ActiveView.Neighbour;
import io.barrel.p2p.membership.HyParViewConfig.Optimize;
import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Decides which active peer is replaced by a nearer one: the optional step of X-BOT (Leitão, Marques, Pereira,
 * Rodrigues, SRDS 2009). Four nodes take part: two become neighbours, and the two that they evict for it become
 * neighbours of each other, so that none has fewer edges afterwards. The farthest peer of a view is never evicted:
 * without such edges the regions of a network would be partitioned.
 */
final class ProximityOptimizer {

    /**
     * The least gain for an exchange: a fifth of the round-trip time, because measurements vary, and at least a
     * millisecond.
     */
    private static final long MIN_GAIN_NANOS = 1_000_000;

    private final MembershipContext context;
    private final ActiveView active;

    ProximityOptimizer(MembershipContext context, ActiveView active) {
        this.context = context;
        this.active = active;
    }

    boolean isEnabled() {
        return context.config().optimize() == Optimize.RTT;
    }

    /** The second farthest active peer, if the candidate is clearly nearer; null if none is to be replaced. */
    @Nullable
    Neighbour replacementVictim(NodeId candidate) {
        long distance = isEnabled() ? context.proximity().rttNanos(candidate) : 0;
        Neighbour farther = distance == 0 ? null : secondFarthest();
        return farther != null && isNearer(distance, context.proximity().rttNanos(farther.node())) ? farther : null;
    }

    private static boolean isNearer(long distance, long other) {
        return other - distance >= Math.max(MIN_GAIN_NANOS, other / 5);
    }

    private @Nullable Neighbour secondFarthest() {
        Neighbour farthest = null;
        Neighbour next = null;
        long farthestRtt = 0;
        long nextRtt = 0;
        for (Neighbour neighbour : active.all()) {
            long rtt = context.proximity().rttNanos(neighbour.node());
            if (rtt > farthestRtt) {
                next = farthest;
                nextRtt = farthestRtt;
                farthest = neighbour;
                farthestRtt = rtt;
            } else if (rtt > nextRtt) {
                next = neighbour;
                nextRtt = rtt;
            }
        }
        return next;
    }
}
