package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;

/**
 * Distinguishes active peers that left gracefully from those that failed. A peer can announce its leave on its link
 * or in the roster, and the roster can learn of it before or after the link closes. On the loop.
 */
final class DepartureTracker {

    /** How many losses are remembered: several times the size of an active view. */
    private static final int MAX_LOSSES = 64;

    /** The peers that left the active view and were not replaced, oldest first. */
    private final Deque<Loss> losses = new ArrayDeque<>();

    private static final class Loss {

        private final NodeId peer;
        private boolean graceful;

        Loss(NodeId peer, boolean graceful) {
            this.peer = peer;
            this.graceful = graceful;
        }
    }

    /** A peer has left the active view. */
    void onPeerDown(PeerDown down) {
        losses.addLast(new Loss(down.node(), down.reason() == DownReason.GRACEFUL));
        if (losses.size() > MAX_LOSSES) {
            losses.removeFirst();
        }
    }

    /** A peer has entered the active view. It takes its own former place, or else the one vacated last. */
    void onPeerUp(NodeId peer) {
        if (!losses.removeIf(loss -> loss.peer.equals(peer))) {
            losses.pollLast();
        }
    }

    /**
     * Counts the peers that have left gracefully since the last failure.
     *
     * @param hasLeft whether the roster says that a member has left
     */
    int departed(Predicate<NodeId> hasLeft) {
        int departed = 0;
        for (Loss loss : losses) {
            loss.graceful = loss.graceful || hasLeft.test(loss.peer);
            departed = loss.graceful ? departed + 1 : 0;
        }
        return departed;
    }
}
