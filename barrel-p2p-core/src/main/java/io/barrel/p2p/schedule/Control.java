package io.barrel.p2p.schedule;

import org.jspecify.annotations.Nullable;

/**
 * The flags that operators and deployments have set on a job or a reminder. Nodes of e3651f1 drop them when they write
 * the entry. Times are in milliseconds since 1970; 0 means none.
 *
 * @param paused whether an operator has paused the job
 * @param pauseChangedAt when it was last paused or resumed
 * @param requested the occurrence that an operator has asked for; it runs even if the job is paused
 * @param off whether the job is turned off on all nodes
 * @param partlyOffAt when it was last seen to run beside nodes that have had it turned off for long
 * @param former the recurrence before the present one, while it has ticks that have neither run nor been counted
 * @param continues whether a reminder was scheduled to go on with the progress that it has on any node
 */
record Control(
        boolean paused,
        long pauseChangedAt,
        long requested,
        boolean off,
        long partlyOffAt,
        @Nullable FormerRecurrence former,
        boolean continues) {

    static final Control NONE = new Control(false, 0, 0, false, 0, null, false);
    static final Control CONTINUES = new Control(false, 0, 0, false, 0, null, true);

    Control withPaused(boolean isPaused, long now) {
        return new Control(isPaused, now, 0, off, partlyOffAt, former, continues);
    }

    Control withRequested(long occurrence) {
        return new Control(paused, pauseChangedAt, occurrence, off, partlyOffAt, former, continues);
    }

    Control withOff(boolean isOff) {
        return new Control(paused, pauseChangedAt, requested, isOff, isOff ? 0 : partlyOffAt, former, continues);
    }

    Control withPartlyOffAt(long now) {
        return new Control(paused, pauseChangedAt, requested, off, now, former, continues);
    }

    Control withFormer(@Nullable FormerRecurrence other) {
        return new Control(paused, pauseChangedAt, requested, off, partlyOffAt, other, continues);
    }

    /** All ticks up to that one are finished. */
    Control reached(long tick) {
        return former != null && tick >= former.until() ? withFormer(null) : this;
    }
}
