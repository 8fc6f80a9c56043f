package io.barrel.p2p.internal.protocol.swim;

/**
 * Detects that this process was paused, by a stop signal, a long garbage collection or a sleeping machine. Then the
 * process itself is the reason for lost links, and not its peers. After Dadgar, Phillips and Currey, "Lifeguard: Local
 * Health Awareness for More Accurate Failure Detection", DSN 2018, reduced to what a monotonic clock can detect.
 */
final class LocalHealthMonitor {

    /** Time between two checks of the clock. */
    static final long TICK_MILLIS = 1_000;

    /** How late a check may be on a machine that is merely busy. */
    private static final long TOLERANCE_MILLIS = 500;

    private final long holdOff;
    private long nextTick = Long.MAX_VALUE;
    private long heldUntil = Long.MIN_VALUE;

    LocalHealthMonitor(long holdOffMillis) {
        this.holdOff = holdOffMillis;
    }

    void start(long now) {
        nextTick = now + TICK_MILLIS;
    }

    /**
     * Must be called before each input. Returns the milliseconds since the last check if this process did not run
     * meanwhile, else 0.
     */
    long detectPause(long now) {
        long late = now - nextTick;
        if (nextTick == Long.MAX_VALUE || late <= TOLERANCE_MILLIS) {
            return 0;
        }
        heldUntil = now + holdOff;
        nextTick = now + TICK_MILLIS;
        return late + TICK_MILLIS;
    }

    void onTick(long now) {
        nextTick = now + TICK_MILLIS;
    }

    /** Whether links that are lost now say nothing about the peers. */
    boolean isHeldOff(long now) {
        return now < heldUntil;
    }
}
