package io.barrel.p2p.engine;

/**
 * Tracks whether a node that has just started is still in its initial sync of members and services. Written on the
 * loop; read by any thread.
 */
final class FirstComparison {

    /** Timeout for a response from any contact. It takes a round trip, and dead contacts must not delay a start. */
    static final long CONTACT_MILLIS = 3_000;

    /**
     * Maximum time that calls wait. In a large cluster on a slow network the sync takes longer, and the rest follows
     * later.
     */
    static final long MAX_MILLIS = 10_000;

    private enum Stage {
        AHEAD,
        CONTACTING,
        UNDER_WAY,
        OVER
    }

    private volatile Stage stage = Stage.AHEAD;
    private volatile long since;

    /** The node dials another one, which is a contact the first time. */
    void dialling(long now) {
        if (stage == Stage.AHEAD) {
            since = now;
            stage = Stage.CONTACTING;
        }
    }

    /** Whether the final stage is reached. */
    boolean isOver() {
        return stage == Stage.OVER;
    }

    /**
     * The state of the node has changed. If it found no contact, it has nothing to learn.
     *
     * @param compared whether members and services were synced with a neighbour
     */
    void follow(NodeState state, boolean compared, long now) {
        if (compared || state == NodeState.ALONE) {
            stage = Stage.OVER;
        } else if (state == NodeState.JOINED && (stage == Stage.AHEAD || stage == Stage.CONTACTING)) {
            since = now;
            stage = Stage.UNDER_WAY;
        }
    }

    /**
     * Whether the sync may finish soon: a contact has accepted the node, or may still do so.
     *
     * @param answered whether anything has arrived over the network
     */
    boolean isAwaited(boolean answered, long now) {
        return switch (stage) {
            case CONTACTING -> now - since < (answered ? MAX_MILLIS : CONTACT_MILLIS);
            case UNDER_WAY -> now - since < MAX_MILLIS;
            case AHEAD, OVER -> false;
        };
    }
}
