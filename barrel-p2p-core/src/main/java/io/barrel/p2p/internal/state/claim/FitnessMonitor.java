package io.barrel.p2p.internal.state.claim;

/**
 * Polls whether the application can do the work of a group. An application that does not respond counts as unfit. On
 * the loop.
 */
final class FitnessMonitor {

    /** The interval between two checks. */
    static final long CHECK_INTERVAL_MILLIS = 5_000;

    /** An application that has not responded for this long counts as unfit. */
    static final long RESPONSE_TIMEOUT_MILLIS = 15_000;

    private boolean checked;
    private boolean fit = true;
    private long nextCheckAt;
    private long respondedAt;

    /** Resets the state; {@code isChecked} is whether the application is polled from now on. */
    void begin(boolean isChecked, long now) {
        checked = isChecked;
        fit = !isChecked;
        nextCheckAt = now;
    }

    /** The application has responded. */
    void onResponse(boolean isFit, long now) {
        fit = isFit;
        respondedAt = now;
    }

    /** Whether a check is due; if so, schedules the next one. */
    boolean pollCheckDue(long now) {
        if (!checked) {
            return false;
        }
        fit &= now - respondedAt < RESPONSE_TIMEOUT_MILLIS;
        boolean due = now >= nextCheckAt;
        if (due) {
            nextCheckAt = now + CHECK_INTERVAL_MILLIS;
        }
        return due;
    }

    /** When the next check is due; {@link Long#MAX_VALUE} if never. */
    long nextCheckAt() {
        return checked ? nextCheckAt : Long.MAX_VALUE;
    }

    boolean isFit() {
        return fit;
    }
}
