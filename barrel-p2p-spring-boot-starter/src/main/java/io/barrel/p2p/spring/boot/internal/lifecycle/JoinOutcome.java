package io.barrel.p2p.spring.boot.internal.lifecycle;

import io.barrel.p2p.engine.JoinAttempts;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.store.SyncStatus;
import java.time.Duration;

/** What the contacts of a new node mean for its readiness. */
enum JoinOutcome {
    /** It may become ready: the cluster has accepted it, or no contact responds. */
    CLEAR,
    /** Not known yet. */
    PENDING,
    /** The contacts that respond refuse it. */
    REFUSED;

    /**
     * How long an outcome may be pending, and for how long after a refusal silence is inconclusive: as long as a
     * look-up of contacts may take, and more than a node needs between two searches.
     */
    static final Duration MAX_PENDING = Duration.ofSeconds(10);

    /**
     * Determines the current outcome.
     *
     * @param waited the time since the last refusal, or since the wait began
     * @param wasRefused whether there has been a refusal
     */
    static JoinOutcome of(NodeInfo node, SyncStatus sync, Duration waited, boolean wasRefused) {
        if (sync.hasBeenSynchronized()) {
            return CLEAR;
        }
        if (node.attempts().refused() > 0) {
            return REFUSED;
        }
        if (waited.compareTo(MAX_PENDING) >= 0) {
            return CLEAR;
        }
        if (node.state() == NodeState.JOINED) {
            // A neighbour without data either synchronizes this node at once, or is new too and may be refused by the
            // others.
            return sync.expectedEntries() > 0 && !wasRefused ? CLEAR : PENDING;
        }
        boolean searching = node.state() == NodeState.JOINING
                && (node.catchingUp() || node.attempts().equals(JoinAttempts.NONE));
        return searching || wasRefused ? PENDING : CLEAR;
    }
}
