package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.internal.protocol.hyparview.EdgeProposals.Cause;
import io.barrel.p2p.wire.Peer;

/**
 * Heals the overlay after a network partition, which no single node can detect: the views on each side contain only
 * nodes of that side. So nodes dial lost peers, and periodically rotate an active peer. {@link ContactSearch} tries
 * unknown contacts.
 */
final class OverlayRepair {

    private final MembershipContext context;
    private final PeerViews views;
    private final EdgeRequests requests;

    OverlayRepair(MembershipContext context, PeerViews views, EdgeRequests requests) {
        this.context = context;
        this.views = views;
        this.requests = requests;
    }

    /** Replaces a random active peer by a passive one. */
    void rotate(long now) {
        requestOne(Cause.ROTATION, now);
    }

    /** Replaces an active peer by a passive one if that turns out to be nearer. */
    void optimize(long now) {
        requestOne(Cause.OPTIMIZATION, now);
    }

    private void requestOne(Cause cause, long now) {
        Peer candidate = views.active().isFull() ? requests.candidate(now) : null;
        if (candidate != null) {
            requests.request(candidate, cause);
        }
    }

    /** Dials one of the lost peers, whatever the state of the views. */
    void heal(long now) {
        Peer lost = views.lost().pickRandom(context.random(), views.active()::contains, now);
        if (lost != null) {
            requests.request(lost, Cause.HEALING);
        }
    }
}
