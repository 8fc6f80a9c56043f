package io.barrel.p2p.internal.runtime;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Limits restarts per period, like the restart intensity of an OTP supervisor, to detect a defect that recurs. The
 * thread of each {@link Supervisor} calls it; its monitor guards the times.
 */
final class RestartLimit {

    static final int MAX_RESTARTS = 3;

    /** Long, because a defect may lie in a task that runs only every few minutes. */
    static final long PERIOD_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Deque<Long> restarts = new ArrayDeque<>();

    /** Counts a restart at that time of {@link System#nanoTime}; false if the period before it has had too many. */
    synchronized boolean tryAcquire(long nowNanos) {
        restarts.removeIf(then -> nowNanos - then >= PERIOD_NANOS);
        return restarts.size() < MAX_RESTARTS && restarts.add(nowNanos);
    }
}
