package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.schedule.JobRun;
import org.jspecify.annotations.Nullable;

/** Computes the next state of a job or a reminder when it is redefined, paused or resumed. Stateless. */
public final class Redefinition {

    private Redefinition() {}

    /**
     * A job has a new definition. A new recurrence counts from now on. An occurrence that was begun is finished first,
     * and ticks of the former recurrence that are due by now run or count as missed. A {@link ZoneChange} may
     * take effect later.
     */
    public static JobState declared(JobState state, TaskDefinition other, long now) {
        String former = state.definition().recurrence();
        if (other.recurrence().equals(former)) {
            return state.with(other);
        }
        JobControlState control = state.control();
        long first = state.isStarted()
                ? state.occurrence().following()
                : state.occurrence().scheduledFor();
        PreviousRecurrence open = control.previousRecurrence();
        ZoneChange move =
                ZoneChange.between(open != null && open.until() > now ? open.text() : former, other.recurrence());
        long last = state.isStarted() ? state.occurrence().scheduledFor() : state.lastFinishedTick();
        PreviousRecurrence transition = move == null ? null : move.transition(last, first, now);
        if (transition != null) {
            open = transition;
        } else if (open != null && open.first() <= now && (first == 0 || first <= open.until())) {
            // The recurrence has changed twice before any node caught up.
            open = new PreviousRecurrence(open.text(), open.first(), now);
        } else {
            open = first != 0 && first <= now ? new PreviousRecurrence(former, first, now) : null;
        }
        return open == null || control.paused() || control.off()
                ? fromNow(state.with(other), now)
                : unplanned(state.with(other).with(control.withPreviousRecurrence(open)), state.previous());
    }

    /** A job goes on with its next tick from now on. A fixed delay still counts from the end of the last run. */
    public static JobState fromNow(JobState state, long now) {
        JobRun last = state.last();
        long previous = TickPlan.before(now);
        if (FixedDelay.isFixedDelay(state.definition().recurrence())) {
            previous = last == null ? 0 : last.endedAt();
        }
        return unplanned(state.with(state.control().withPreviousRecurrence(null)), previous);
    }

    private static JobState unplanned(JobState state, long previous) {
        OccurrenceState occurrence = state.occurrence();
        return state.with(
                previous,
                state.isStarted()
                        ? new OccurrenceState(
                                occurrence.scheduledFor(),
                                0,
                                occurrence.attempt(),
                                occurrence.deaths(),
                                occurrence.missed())
                        : OccurrenceState.of(0, 0, occurrence.missed()));
    }

    /**
     * A reminder is scheduled. If it repeats as before, it keeps its progress.
     *
     * @param known what this node knows of it
     * @param isSynchronized if not, other nodes may know a reminder that this one does not
     */
    public static JobState scheduled(@Nullable JobState known, JobState fresh, boolean isSynchronized) {
        if (known != null && repeatsAs(known, fresh)) {
            return known.with(fresh.definition()).with(JobControlState.CONTINUES);
        }
        boolean mayExist = known == null
                && !isSynchronized
                && !fresh.definition().recurrence().isEmpty();
        return mayExist ? fresh.with(JobControlState.CONTINUES) : fresh;
    }

    private static boolean repeatsAs(JobState before, JobState after) {
        String recurrence = before.definition().recurrence();
        return !before.isFinished()
                && !before.isHeldBack()
                && !recurrence.isEmpty()
                && recurrence.equals(after.definition().recurrence());
    }

    /**
     * A new revision of a reminder wins over all progress, also if its writer had not learned of it.
     *
     * @return the new definition with the progress that it has replaced; null if none was lost
     */
    public static @Nullable JobState restoredReminder(JobState before, JobState after) {
        if (!after.control().continues() || !repeatsAs(before, after)) {
            return null;
        }
        boolean skips = before.last() == null
                && after.last() == null
                && !after.isStarted()
                && (before.isStarted() || before.due() < after.due());
        return skips || isFurther(before, after) ? before.with(after.definition()) : null;
    }

    /** As {@link #restoredReminder}, for a job, whose new revision is a definition or a command of an operator. */
    public static @Nullable JobState restoredJob(JobState before, JobState after, long now) {
        if (!isFurther(before, after)) {
            return null;
        }
        JobState state = declared(before, after.definition(), now);
        JobControlState control = after.control();
        boolean resumes = (before.control().paused() && !control.paused())
                || (before.control().off() && !control.off());
        state = state.with(control.withPreviousRecurrence(state.control().previousRecurrence()));
        return resumes ? fromNow(state, now) : state;
    }

    /** Whether a state knows of a run, or of the end of one, that another does not. */
    private static boolean isFurther(JobState state, JobState other) {
        JobRun last = state.last();
        JobRun otherLast = other.last();
        if (last != null && !last.equals(otherLast)) {
            return otherLast == null || last.endedAt() > otherLast.endedAt();
        }
        return state.runner() != null && other.runner() == null && (last != null || otherLast == null);
    }
}
