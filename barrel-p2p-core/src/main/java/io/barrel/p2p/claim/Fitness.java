package io.barrel.p2p.claim;

/**
 * Polls whether the application can do the work of a group. An application that does not respond counts as unfit. On
 * the loop.
 */
final class Fitness {

    /** The interval between two checks. */
    static final long ASK_MILLIS = 5_000;

    /** An application that has not responded for this long counts as unfit. */
    static final long ANSWER_MILLIS = 15_000;

    private boolean checked;
    private boolean fit = true;
    private long askAt;
    private long answeredAt;

    /** Resets the state; {@code isChecked} is whether the application is polled from now on. */
    void begin(boolean isChecked, long now) {
        checked = isChecked;
        fit = !isChecked;
        askAt = now;
    }

    /** The application has responded. */
    void answered(boolean isFit, long now) {
        fit = isFit;
        answeredAt = now;
    }

    /** Whether a check is due; if so, schedules the next one. */
    boolean mustAsk(long now) {
        if (!checked) {
            return false;
        }
        fit &= now - answeredAt < ANSWER_MILLIS;
        boolean ask = now >= askAt;
        if (ask) {
            askAt = now + ASK_MILLIS;
        }
        return ask;
    }

    /** When the next check is due; {@link Long#MAX_VALUE} if never. */
    long askAt() {
        return checked ? askAt : Long.MAX_VALUE;
    }

    boolean isFit() {
        return fit;
    }
}
