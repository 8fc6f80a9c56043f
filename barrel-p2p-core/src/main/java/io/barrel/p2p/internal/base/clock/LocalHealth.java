package io.barrel.p2p.internal.base.clock;

/**
 * The {@link HealthState} of a node, and what its pauses mean for its work (docs/contributing/protocol.md, Local
 * health). Pauses add up until a member acknowledges a later ping, because a node that runs only for moments may lose
 * its links and be marked dead without noticing. Times are monotonic milliseconds.
 *
 * <p>The loop drives it. Other threads only call {@link #checkDeadline} and read the volatile state, so its monitor
 * guards the changes of the state and the deadline while the node is degraded.
 */
public final class LocalHealth {

    private static final long NEVER = Long.MAX_VALUE;

    /** The score of a starved node is back at zero when it has run for this long. */
    private static final long MAX_SCORE_MILLIS = 3_000;

    private volatile HealthState state = HealthState.HEALTHY;

    /** When the unacknowledged pauses become too long, if the loop does not run before. */
    private volatile long deadline = NEVER;

    /** From when peers may have marked this node dead. */
    private long presentUntil;

    /** How much longer the node has to run before it goes on without an acknowledgement. */
    private long patienceMillis;

    private long acknowledgedAt = Long.MIN_VALUE;

    /** By how much the unacknowledged pauses outweigh the time in which the node ran. */
    private long scoreMillis;

    /**
     * Whether the score has reached {@link PauseDetector#FAILOVER_MILLIS} since the last acknowledgement. It stays true
     * when the score falls again.
     */
    private boolean exceeded;

    LocalHealth() {}

    /** The current state. Any thread. */
    public HealthState state() {
        return state;
    }

    /** Whether the node has paused, and has neither recovered nor timed out. */
    public boolean isDegraded() {
        HealthState current = state;
        return current == HealthState.DEGRADED || current.mayBeReplaced();
    }

    /** Whether others may have taken over. Threads other than the loop call {@link #checkDeadline} first. */
    public boolean mayBeReplaced() {
        return state.mayBeReplaced();
    }

    /** Whether the wait for a member has timed out, so that failure detection ignores further pauses. */
    public boolean hasTimedOut() {
        return state == HealthState.TIMED_OUT;
    }

    /** Whether the node has lately paused more than it ran, so that its dials may time out through its own fault. */
    public boolean isStarved() {
        return scoreMillis > 0;
    }

    /** Whether the node has just paused, and may have missed broadcasts or be unable to send any. */
    public boolean awaitsAcknowledgement() {
        return state == HealthState.DEGRADED && patienceMillis > 0;
    }

    /** The time up to which the node has read what its neighbours have sent. */
    public long readUntil(long now) {
        return isDegraded() ? acknowledgedAt : now;
    }

    /** A healthy node has paused. Its peers cannot mark it dead before {@code until}. */
    public void degrade(long until) {
        state = HealthState.DEGRADED;
        presentUntil = until;
        exceeded = false;
        requireAcknowledgement();
    }

    /** Holds back new work of a degraded node until the next acknowledgement, but only briefly. */
    public void requireAcknowledgement() {
        patienceMillis = PauseDetector.FAILOVER_MILLIS;
    }

    /** Time has passed for a degraded node. Returns whether its unacknowledged pauses are too long. */
    public synchronized boolean advance(long paused, long ran, long now) {
        boolean tooLong = now >= deadline || paused >= PauseDetector.FAILOVER_MILLIS;
        if (tooLong) {
            becomeOverdue();
        }
        patienceMillis -= ran;
        scoreMillis = Math.max(0, Math.min(MAX_SCORE_MILLIS, scoreMillis + paused - ran));
        updateDeadline(now);
        return tooLong;
    }

    /**
     * The ping of {@code sentAt} was acknowledged, so peers cannot mark this node dead for {@code presentMillis} after
     * that time.
     */
    public synchronized void onAcknowledged(long sentAt, long presentMillis, long now) {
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
        checkDeadline(now);
    }

    /**
     * Makes a degraded node overdue if its deadline has passed. Any thread may call it: a thread that wakes before the
     * loop must not rely on a seat, and the node must stay overdue even if the loop then reads an old acknowledgement.
     */
    public void checkDeadline(long now) {
        if (now >= deadline) {
            synchronized (this) {
                if (now >= deadline) {
                    becomeOverdue();
                }
            }
        }
    }

    private void becomeOverdue() {
        if (state == HealthState.DEGRADED) {
            state = HealthState.OVERDUE;
        }
    }

    /** An overdue node gives up its seats. */
    public synchronized void onSeatsGivenUp() {
        state = HealthState.POSSIBLY_REPLACED;
    }

    /** The node knows who has its work now, though it may go on pausing. */
    public synchronized void onCaughtUp(long now) {
        state = HealthState.DEGRADED;
        checkDeadline(now);
    }

    /** Marks the node as healthy, and resets its score. */
    public void recover() {
        end(HealthState.HEALTHY);
    }

    /** As {@link #recover}, for a node that has waited for a member in vain. */
    public void timeOut() {
        end(HealthState.TIMED_OUT);
    }

    private synchronized void end(HealthState next) {
        state = next;
        deadline = NEVER;
        scoreMillis = 0;
    }
}
