package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.internal.base.clock.Backoff;

/**
 * Slows the search for the last neighbours down. In a large cluster nearly all peers are full, so a node with a free
 * slot would dial its whole passive view, only to be refused.
 */
final class PromotionBackoff {

    private final MembershipContext context;
    private final Backoff backoff;
    private int neighbours;
    private int refusals;
    private long until = Long.MIN_VALUE;

    PromotionBackoff(MembershipContext context) {
        this.context = context;
        this.backoff = new Backoff(context.config().baseBackoff().toMillis(), PassiveView.MAX_REFUSAL_MILLIS);
    }

    /** Follows the size of the active view. The loss of a neighbour ends the backoff. */
    void setNeighbours(int count) {
        if (count < neighbours) {
            refusals = 0;
            until = Long.MIN_VALUE;
        }
        neighbours = count;
    }

    /** A peer has refused a promotion. */
    void onRefused(long now) {
        if (context.isSparse() && 2 * neighbours > context.config().activeSize()) {
            until = now + context.jittered(backoff.delay(refusals++));
        }
    }

    /** When the next promotion may begin. */
    long until() {
        return until;
    }
}
