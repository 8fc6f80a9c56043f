package io.barrel.p2p.schedule;

import org.jspecify.annotations.Nullable;

/** Computes the next state of a job or a reminder when it is redefined, paused or resumed. Stateless. */
final class Redefinition {

    private Redefinition() {}

    /**
     * A job has a new definition. A new recurrence counts from now on. An occurrence that was begun is finished first,
     * and ticks of the former recurrence that are due by now run or count as missed.
     */
    static JobState declared(JobState state, Declaration other, long now) {
        String former = state.declaration().recurrence();
        if (other.recurrence().equals(former)) {
            return state.with(other);
        }
        Control control = state.control();
        long first = state.isBegun() ? state.turn().following() : state.turn().scheduledFor();
        FormerRecurrence open = control.former();
        if (open != null && (first == 0 || first <= open.until())) {
            // It has changed twice before any node caught up.
            open = new FormerRecurrence(open.text(), open.first(), now);
        } else {
            open = first != 0 && first <= now ? new FormerRecurrence(former, first, now) : null;
        }
        return open == null || control.paused() || control.off()
                ? fromNow(state.with(other), now)
                : unplanned(state.with(other).with(control.withFormer(open)), state.previous());
    }

    /** A job goes on with its next tick from now on. A fixed delay still counts from the end of the last run. */
    static JobState fromNow(JobState state, long now) {
        JobRun last = state.last();
        long previous = Plan.before(now);
        if (FixedDelay.isOne(state.declaration().recurrence())) {
            previous = last == null ? 0 : last.endedAt();
        }
        return unplanned(state.with(state.control().withFormer(null)), previous);
    }

    private static JobState unplanned(JobState state, long previous) {
        Turn turn = state.turn();
        return state.with(
                previous,
                state.isBegun()
                        ? new Turn(turn.scheduledFor(), 0, turn.attempt(), turn.deaths(), turn.missed())
                        : Turn.of(0, 0, turn.missed()));
    }

    /**
     * A reminder is scheduled. If it repeats as before, it keeps its progress.
     *
     * @param held what this node knows of it
     * @param isSynchronized if not, other nodes may know a reminder that this one does not
     */
    static JobState scheduled(@Nullable JobState held, JobState fresh, boolean isSynchronized) {
        if (held != null && repeatsAs(held, fresh)) {
            return held.with(fresh.declaration()).with(Control.CONTINUES);
        }
        boolean mayExist = held == null
                && !isSynchronized
                && !fresh.declaration().recurrence().isEmpty();
        return mayExist ? fresh.with(Control.CONTINUES) : fresh;
    }

    private static boolean repeatsAs(JobState before, JobState after) {
        String recurrence = before.declaration().recurrence();
        return !before.isOver()
                && !recurrence.isEmpty()
                && recurrence.equals(after.declaration().recurrence());
    }

    /**
     * A new revision of a reminder wins over all progress, also if its writer had not learned of it.
     *
     * @return the new definition with the progress that it has replaced; null if none was lost
     */
    static @Nullable JobState restoredReminder(JobState before, JobState after) {
        if (!after.control().continues() || !repeatsAs(before, after)) {
            return null;
        }
        boolean skips = before.last() == null
                && after.last() == null
                && !after.isBegun()
                && (before.isBegun() || before.due() < after.due());
        return skips || isFurther(before, after) ? before.with(after.declaration()) : null;
    }

    /** The same for a job, whose new revision is a definition or a command of an operator. */
    static @Nullable JobState restoredJob(JobState before, JobState after, long now) {
        if (!isFurther(before, after)) {
            return null;
        }
        JobState state = declared(before, after.declaration(), now);
        Control control = after.control();
        boolean goesOn = (before.control().paused() && !control.paused())
                || (before.control().off() && !control.off());
        state = state.with(control.withFormer(state.control().former()));
        return goesOn ? fromNow(state, now) : state;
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
