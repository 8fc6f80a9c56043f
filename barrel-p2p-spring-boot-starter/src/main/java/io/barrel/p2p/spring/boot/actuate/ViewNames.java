package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.membership.Views;
import java.util.List;

/**
 * The views, with the names of their peers only.
 *
 * @param active names of active peers, oldest first
 * @param passive names of passive peers, most recently seen first
 * @param activeSize largest size of the active view
 * @param passiveSize largest size of the passive view
 */
record ViewNames(List<String> active, List<String> passive, int activeSize, int passiveSize) {

    static ViewNames of(Views views) {
        return new ViewNames(
                views.active().stream().map(peer -> peer.peer().node().value()).toList(),
                views.passive().stream().map(peer -> peer.peer().node().value()).toList(),
                views.activeSize(),
                views.passiveSize());
    }
}
