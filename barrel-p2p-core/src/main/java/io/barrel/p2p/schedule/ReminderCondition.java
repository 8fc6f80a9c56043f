package io.barrel.p2p.schedule;

import org.jspecify.annotations.Nullable;

/** The state of a reminder, as meters and statuses count it. */
enum ReminderCondition {
    WAITING,
    /** It was due more than a minute ago and did not come: no node handles its topic, or all are busy. */
    OVERDUE,
    FAILED;

    private static final long OVERDUE_MILLIS = 60_000;

    /** The condition of a reminder; null if it has come for the last time or was cancelled. */
    static @Nullable ReminderCondition of(JobState state, long wallMillis) {
        if (state.isOver()) {
            return state.isFailed() ? FAILED : null;
        }
        return state.runner() == null && wallMillis - state.due() > OVERDUE_MILLIS ? OVERDUE : WAITING;
    }
}
