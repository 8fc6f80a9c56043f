package io.barrel.p2p.internal.state.claim;

/**
 * Detects, for any thread, whether the node's loop has paused, as in a long GC. It checks two clocks: the monotonic
 * clock may stop while a virtual machine is suspended, and the wall clock may be set. A wall clock that is set forward
 * by more than the bound looks like a pause.
 */
public final class PauseDetector {

    /** The heartbeat interval of the loop while this node holds a seat, in milliseconds. */
    static final long PERIOD_MILLIS = 250;

    /** Other nodes take over no sooner than this after a node was last seen alive. */
    static final long PAUSE_MILLIS = 2_500;

    private volatile long heartbeatMillis;
    private volatile long heartbeatWallMillis;

    PauseDetector() {}

    /** Records a heartbeat of the loop. */
    void heartbeat(long now, long wallMillis) {
        heartbeatMillis = now;
        heartbeatWallMillis = wallMillis;
    }

    /** A test has set the wall clock forward on purpose. This does not count as a pause. */
    public void skip(long wallMillis) {
        heartbeat(heartbeatMillis, heartbeatWallMillis + wallMillis);
    }

    /**
     * Whether the loop ran a moment ago.
     *
     * @param now in milliseconds of the loop's monotonic clock
     * @param wallMillis milliseconds since 1970
     */
    public boolean isFresh(long now, long wallMillis) {
        return now - heartbeatMillis < PAUSE_MILLIS && wallMillis - heartbeatWallMillis < PAUSE_MILLIS;
    }
}
