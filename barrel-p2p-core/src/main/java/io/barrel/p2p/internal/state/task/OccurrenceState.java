package io.barrel.p2p.internal.state.task;

/**
 * State of the current or next occurrence of a job. Times are in milliseconds since 1970; 0 means none.
 *
 * @param scheduledFor its time
 * @param following the time of the occurrence after it; known once the first attempt begins
 * @param attempt how many attempts have begun
 * @param deaths how often its node died during the run
 * @param missed ticks that were left out since the last run
 */
public record OccurrenceState(long scheduledFor, long following, int attempt, int deaths, int missed) {

    /** An occurrence that was not begun yet. */
    public static OccurrenceState of(long scheduledFor, long following, int missed) {
        return new OccurrenceState(scheduledFor, following, 0, 0, missed);
    }
}
