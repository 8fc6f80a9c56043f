package io.barrel.p2p.internal.base.clock;

/**
 * What the pauses of a node mean for its work (docs/contributing/protocol.md, Local health). They add up until a member
 * acknowledges a later ping, because a node that runs only for moments may lose its links and be marked dead without
 * noticing. Times are monotonic milliseconds. On the loop, unless noted.
 */
public final class LocalHealth {

    private static final long NEVER = Long.MAX_VALUE;

    /** The score of a starved node is back at zero when it has run for this long. */
    private static final long MAX_SCORE_MILLIS = 3_000;

    /** When the unacknowledged pauses become too long, if the loop does not run before. */
    private volatile long deadline = NEVER;

    private volatile boolean mayBeReplaced;

    /** From when peers may have marked this node dead; {@link #NEVER} if it is healthy. */
    private long presentUntil = NEVER;

    /** How much longer the node has to run before it goes on without an acknowledgement. */
    private long patienceMillis;

    private long acknowledgedAt = Long.MIN_VALUE;
    private boolean timedOut;

    /** By how much the unacknowledged pauses outweigh the time in which the node ran. */
    private long scoreMillis;

    /** Whether the score has equalled a long pause since the last acknowledgement. Running does not undo that. */
    private boolean exceeded;

    LocalHealth() {}

    /** Whether the node has paused, and has not recovered yet. */
    public boolean isDegraded() {
        return presentUntil != NEVER;
    }

    /** A healthy node has paused. Its peers cannot mark it dead before that time. */
    public void degrade(long until) {
        presentUntil = until;
        exceeded = false;
        requireAcknowledgement();
    }

    /** Holds back new work of a degraded node until the next acknowledgement, but only briefly. */
    public void requireAcknowledgement() {
        patienceMillis = PauseDetector.FAILOVER_MILLIS;
    }

    /** Time has passed for a degraded node. Returns whether its unacknowledged pauses are too long. */
    public boolean advance(long paused, long ran, long now) {
        boolean tooLong = now >= deadline || paused >= PauseDetector.FAILOVER_MILLIS;
        if (tooLong) {
            mayBeReplaced = true;
        }
        patienceMillis -= ran;
        scoreMillis = Math.max(0, Math.min(MAX_SCORE_MILLIS, scoreMillis + paused - ran));
        updateDeadline(now);
        return tooLong;
    }

    /** A ping of that time was acknowledged, so peers cannot mark this node dead for that long after it. */
    public void onAcknowledged(long sentAt, long presentMillis, long now) {
        patienceMillis = 0;
        acknowledgedAt = sentAt;
        exceeded = false;
        presentUntil = sentAt + presentMillis;
        scoreMillis = Math.min(scoreMillis, now - sentAt);
        updateDeadline(now);
    }

    private void updateDeadline(long now) {
        exceeded |= scoreMillis >= PauseDetector.FAILOVER_MILLIS;
        deadline = exceeded ? presentUntil : Math.max(presentUntil, now + PauseDetector.FAILOVER_MILLIS - scoreMillis);
    }

    /** The node knows who has its work now, though it may go on pausing. */
    public void onCaughtUp() {
        mayBeReplaced = false;
    }

    /** Marks the node as healthy, and resets its score. */
    public void recover() {
        presentUntil = NEVER;
        deadline = NEVER;
        scoreMillis = 0;
        mayBeReplaced = false;
    }

    /** Sets whether the node has waited for a member in vain, and has had no neighbour since. */
    public void setTimedOut(boolean timedOut) {
        this.timedOut = timedOut;
    }

    /** Whether the wait for a member has timed out, so that failure detection ignores further pauses. */
    public boolean hasTimedOut() {
        return timedOut;
    }

    /** Whether the node has lately paused more than it ran, so that its dials may time out through its own fault. */
    public boolean isStarved() {
        return scoreMillis > 0;
    }

    /** Whether the node has just paused, and may have missed broadcasts or be unable to send any. */
    public boolean awaitsAcknowledgement(long now) {
        return isDegraded() && patienceMillis > 0 && !mayBeReplaced(now);
    }

    /** The time up to which the node has read what its neighbours have sent. */
    public long readUntil(long now) {
        return isDegraded() ? acknowledgedAt : now;
    }

    /** Whether others may have taken over. Once any thread has seen that, it holds until the node has caught up. */
    public boolean mayBeReplaced(long now) {
        if (now >= deadline) {
            mayBeReplaced = true;
        }
        // Another thread may set the flag just after a recovery.
        return mayBeReplaced && deadline != NEVER;
    }
}
