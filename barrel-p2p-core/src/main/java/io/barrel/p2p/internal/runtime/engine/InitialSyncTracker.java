package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.engine.NodeState;

/**
 * Tracks whether a node that has just started is still in its initial sync of members and services. The loop writes its
 * volatile fields, and any thread reads them.
 */
final class InitialSyncTracker {

    /** Timeout for a response from any contact. It takes a round trip, and dead contacts must not delay a start. */
    static final long CONTACT_MILLIS = 3_000;

    /**
     * Maximum time that calls wait. In a large cluster on a slow network the sync takes longer, and the rest follows
     * later.
     */
    static final long MAX_MILLIS = 10_000;

    private enum Stage {
        NOT_STARTED,
        CONTACTING,
        SYNCING,
        DONE
    }

    private volatile Stage stage = Stage.NOT_STARTED;
    private volatile long since;

    /** This node dials a peer. The first dial goes to a contact, and starts the wait for its response. */
    void onDial(long now) {
        if (stage == Stage.NOT_STARTED) {
            since = now;
            stage = Stage.CONTACTING;
        }
    }

    /** Whether the final stage is reached. */
    boolean isDone() {
        return stage == Stage.DONE;
    }

    /**
     * The state of the node has changed. If it found no contact, it has nothing to learn.
     *
     * @param synced whether members and services were synced with a neighbour
     */
    void onStateChange(NodeState state, boolean synced, long now) {
        if (synced || state == NodeState.ALONE) {
            stage = Stage.DONE;
        } else if (state == NodeState.JOINED && (stage == Stage.NOT_STARTED || stage == Stage.CONTACTING)) {
            since = now;
            stage = Stage.SYNCING;
        }
    }

    /**
     * Whether the sync may finish soon: a contact has accepted the node, or may still do so.
     *
     * @param anyResponse whether anything has arrived over the network
     */
    boolean isPending(boolean anyResponse, long now) {
        return switch (stage) {
            case CONTACTING -> now - since < (anyResponse ? MAX_MILLIS : CONTACT_MILLIS);
            case SYNCING -> now - since < MAX_MILLIS;
            case NOT_STARTED, DONE -> false;
        };
    }
}
