package io.barrel.p2p.membership;

import io.barrel.p2p.membership.Proposals.Cause;
import io.barrel.p2p.wire.Peer;

/**
 * Heals the overlay after a network partition, which no single node can detect: the views on each side contain only
 * nodes of that side. So nodes dial lost peers, and periodically rotate an active peer. {@link ContactSearch} tries
 * unknown contacts.
 */
final class Renewal {

    private final Surroundings around;
    private final PeerViews views;
    private final EdgeRequests requests;

    Renewal(Surroundings around, PeerViews views, EdgeRequests requests) {
        this.around = around;
        this.views = views;
        this.requests = requests;
    }

    /** Replaces a random active peer by a passive one. */
    void rotate(long now) {
        approachOne(Cause.ROTATION, now);
    }

    /** Replaces an active peer by a passive one if that turns out to be nearer. */
    void approach(long now) {
        approachOne(Cause.APPROACH, now);
    }

    private void approachOne(Cause cause, long now) {
        Peer candidate = views.active().isFull() ? requests.candidate(now) : null;
        if (candidate != null) {
            requests.approach(candidate, cause);
        }
    }

    /** Dials one of the lost peers, whatever the state of the views. */
    void heal(long now) {
        Peer lost = views.remembered().any(around.random(), views.active()::contains, now);
        if (lost != null) {
            requests.approach(lost, Cause.HEALING);
        }
    }
}
