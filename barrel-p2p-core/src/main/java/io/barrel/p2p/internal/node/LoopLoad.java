package io.barrel.p2p.internal.node;

/**
 * Detects that the loop is busy, so that what other nodes send may wait to be read. Times are monotonic milliseconds.
 * On the loop.
 */
final class LoopLoad {

    /** For how long the loop counts as busy for each millisecond of work. It adds up above half of the time. */
    private static final long WEIGHT = 2;

    /** The longest that the loop counts as busy after its work. */
    private static final long MAX_MILLIS = 1_000;

    private long busyUntil = Long.MIN_VALUE;

    /** The loop has handled an input in that time. */
    void onWork(long begun, long ended) {
        busyUntil = Math.min(Math.max(busyUntil, begun) + WEIGHT * (ended - begun), ended + MAX_MILLIS);
    }

    /** Until when the loop counts as busy, unless it gets more work. */
    long busyUntil() {
        return busyUntil;
    }
}
