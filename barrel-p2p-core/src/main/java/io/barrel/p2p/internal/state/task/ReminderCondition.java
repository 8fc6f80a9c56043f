package io.barrel.p2p.internal.state.task;

import org.jspecify.annotations.Nullable;

/** The state of a reminder, as meters and statuses count it. */
public enum ReminderCondition {
    WAITING,
    /** It was due more than a minute ago and did not come: no node handles its topic, or all are busy. */
    OVERDUE,
    FAILED;

    /** How long after its due time a reminder is overdue. */
    public static final long OVERDUE_MILLIS = 60_000;

    /** The condition of a reminder; null if it has come for the last time or was cancelled. */
    public static @Nullable ReminderCondition of(JobState state, long wallMillis) {
        if (state.isFinished()) {
            return state.isFailed() ? FAILED : null;
        }
        return state.runner() == null && wallMillis - state.due() > OVERDUE_MILLIS ? OVERDUE : WAITING;
    }
}
