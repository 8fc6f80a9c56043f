package io.barrel.p2p.claim;

/**
 * Holds back claims after a start until this node knows enough of the cluster. A starting node knows only itself:
 * without this gate, all nodes that start together would claim the same seat. On the loop.
 */
final class Arrival {

    /**
     * How long membership must have been stable before this node claims something: the nodes of a starting cluster
     * discover each other in that time.
     */
    private static final long CALM_MILLIS = 1_000;

    /** How often {@link #look} is called until the gate is open. */
    static final long LOOK_MILLIS = 250;

    /** If its neighbours do not answer, a node claims something after this many times the timeout. */
    private static final int PATIENCE = 3;

    private final long timeoutMillis;
    private long startedAt;
    private long changedAt;
    private long comparedBefore;
    private int neighbours;

    /** Since when there is a neighbour; {@link Long#MAX_VALUE} while there is none. */
    private long linkedSince = Long.MAX_VALUE;

    private boolean started;

    /** Whether this node has left the cluster. */
    private boolean away;

    private boolean arrived;

    /** Whether there is nobody to wait for. */
    private boolean alone;

    /**
     * Creates a closed gate. Without neighbours, it opens after the timeout.
     */
    Arrival(long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
    }

    void neighbourUp(long compared, long now) {
        alone = false;
        if (neighbours++ == 0) {
            linkedSince = now;
        }
        if (away) {
            away = false;
            begin(compared, now);
        }
    }

    void neighbourDown() {
        neighbours = Math.max(0, neighbours - 1);
        if (neighbours == 0) {
            linkedSince = Long.MAX_VALUE;
        }
    }

    /**
     * Since when others can contradict this node; {@link Long#MAX_VALUE} while it has no neighbour.
     */
    long linkedSince() {
        return linkedSince;
    }

    /** There is no contact, and no other node is about to dial this one: there is nobody to wait for. */
    void alone() {
        alone = true;
    }

    /** A member joined, left, or is suspected. */
    void memberChanged(long now) {
        changedAt = now;
    }

    /** This node leaves the cluster. The wait begins again with its next neighbour. */
    void leave() {
        away = true;
        arrived = false;
    }

    private void begin(long compared, long now) {
        started = true;
        startedAt = now;
        changedAt = now;
        comparedBefore = compared;
    }

    boolean hasArrived() {
        return arrived;
    }

    /**
     * Checks whether the gate can open.
     *
     * @param compared how many anti-entropy sessions have completed
     * @return true once, when it opens
     */
    boolean look(long compared, long now) {
        if (!started) {
            begin(compared, now);
        }
        if (arrived || away) {
            return false;
        }
        long waited = now - startedAt;
        boolean calm = now - changedAt >= CALM_MILLIS || waited >= timeoutMillis;
        arrived = (compared > comparedBefore && calm)
                || (neighbours == 0 && (alone || waited >= timeoutMillis))
                || waited >= PATIENCE * timeoutMillis;
        return arrived;
    }
}
