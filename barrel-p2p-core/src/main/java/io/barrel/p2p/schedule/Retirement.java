package io.barrel.p2p.schedule;

import java.util.List;

/** Drains the runs of a stopping node: waits for them, then interrupts them, then abandons them. On the loop. */
final class Retirement {

    /** How long a run may take to end after it was interrupted. */
    private static final long INTERRUPTED_MILLIS = 2_000;

    private final long timeoutMillis;
    private boolean underWay;

    /** When runs in progress are interrupted. */
    private long interruptAt = Long.MAX_VALUE;

    /** Until when the node waits for the end of interrupted runs. */
    private long giveUpAt = Long.MAX_VALUE;

    Retirement(long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
    }

    void begin(long now) {
        underWay = true;
        interruptAt = now + timeoutMillis;
        giveUpAt = interruptAt + INTERRUPTED_MILLIS;
    }

    /** When {@link #look} is to be called next; {@link Long#MAX_VALUE} if the node does not retire. */
    long next() {
        return Math.min(interruptAt, giveUpAt);
    }

    /** Returns true once, when no run is in progress any more. */
    boolean look(List<Progress> all, long now) {
        if (!underWay) {
            return false;
        }
        if (now >= giveUpAt) {
            all.forEach(Progress::putBack);
        } else if (now >= interruptAt) {
            interruptAt = Long.MAX_VALUE;
            all.forEach(Progress::interrupt);
        }
        if (all.stream().anyMatch(progress -> progress.underWay() > 0)) {
            return false;
        }
        underWay = false;
        interruptAt = Long.MAX_VALUE;
        giveUpAt = Long.MAX_VALUE;
        return true;
    }
}
