package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The ticks that follow a finished one: which is due, which is next, and how many were missed. Times are in
 * milliseconds since 1970; 0 means none.
 *
 * @param previous the last tick that is finished
 * @param run the occurrence that is due now
 * @param following the next tick after that, or after {@code previous} if nothing is due
 * @param missed ticks that are left out
 */
public record TickPlan(long previous, long run, long following, int missed) {

    /** The largest number of missed ticks that still run. */
    static final int MAX_CATCH_UP = 1_000;

    /** With {@link Missed#SKIP}, an occurrence that is later than this is left out. */
    static final long LATE_MILLIS = 60_000;

    /** The shortest time between two ticks. */
    public static final long MIN_INTERVAL_MILLIS = 1_000;

    private static final Instant MAX_TIME = Instant.ofEpochMilli(ScheduleCodec.MAX_LONG);

    /** Ticks that are older than this are ignored: no node remembers a job for longer. */
    static final long MAX_AGE_MILLIS = 8 * 86_400_000L;

    /**
     * Computes the plan from a recurrence. A recurrence may be application code, so this must not be called on the
     * loop.
     *
     * @param after the last tick that is finished; 0 to begin with the first one from now on
     * @param now the time of the wall clock
     * @throws IllegalStateException if the recurrence returns a time that does not lie after the given one
     */
    public static TickPlan of(Recurrence recurrence, JobOptions options, long after, long now) {
        long previous = after == 0 ? before(now) : Math.max(after, now - MAX_AGE_MILLIS);
        long next = nextTick(recurrence, previous);
        int max = options.missed() == Missed.ALL ? MAX_CATCH_UP : 1;
        Deque<Long> due = new ArrayDeque<>();
        int missed = 0;
        while (next != 0 && next <= now) {
            due.add(next);
            if (due.size() > max) {
                previous = due.remove();
                missed++;
            }
            next = nextTick(recurrence, next);
        }
        while (!due.isEmpty() && now - due.element() > maxLateness(options)) {
            previous = due.remove();
            missed++;
        }
        if (due.isEmpty()) {
            return new TickPlan(previous, 0, next, missed);
        }
        long run = due.remove();
        return new TickPlan(previous, run, due.isEmpty() ? next : due.element(), missed);
    }

    /**
     * The plan of a one-shot reminder.
     *
     * @param time its time
     * @param after the last tick that is finished, as in {@link #of}
     */
    public static TickPlan once(TaskDefinition reminder, long time, long after, long now) {
        if (after >= time) {
            return new TickPlan(time, 0, 0, 0);
        }
        if (time > now) {
            return new TickPlan(before(now), 0, time, 0);
        }
        long maxLateness = maxLateness(reminder.notLaterMillis(), reminder.missed());
        return now - time > maxLateness ? new TickPlan(time, 0, 0, 1) : new TickPlan(before(time), time, 0, 0);
    }

    /**
     * As {@link #of}, for a recurring reminder. If its time passed so long ago that {@link #of} ignores it, it still
     * fires.
     *
     * @param due its time
     */
    public static TickPlan repeated(Recurrence recurrence, JobOptions options, long due, long after, long now) {
        TickPlan plan = of(recurrence, options, after, now);
        boolean forgotten = due > after && due < now - MAX_AGE_MILLIS && plan.run() == 0 && plan.missed() == 0;
        return forgotten && now - due <= maxLateness(options)
                ? new TickPlan(before(due), due, plan.following(), 0)
                : plan;
    }

    /** The same plan, in which the occurrence that is due is only the next tick. */
    TickPlan notStarted() {
        return new TickPlan(previous, 0, run, missed);
    }

    /**
     * Whether the plan leaves out a tick that could still have run at {@code time}, but is now superseded or too late.
     */
    boolean hasMissedSince(long time, TaskDefinition task, long now) {
        long maxLateness = maxLateness(task.notLaterMillis(), task.missed());
        return missed > 0 && time - previous <= maxLateness && (run > time || now - previous > maxLateness);
    }

    /** The value of {@code previous} with which the first tick after {@code time} is the next one. */
    static long before(long time) {
        return time - MIN_INTERVAL_MILLIS + 1;
    }

    private static long maxLateness(JobOptions options) {
        return maxLateness(
                options.notLaterThan() == null ? 0 : options.notLaterThan().toMillis(), options.missed());
    }

    private static long maxLateness(long notLaterMillis, Missed missed) {
        if (notLaterMillis != 0) {
            return notLaterMillis;
        }
        return missed == Missed.SKIP ? LATE_MILLIS : Long.MAX_VALUE;
    }

    private static long nextTick(Recurrence recurrence, long tick) {
        return next(recurrence, tick + MIN_INTERVAL_MILLIS - 1);
    }

    /**
     * The first time of a recurrence after another; 0 if no more follow. A time that lies too far ahead to be written
     * is none: some programs mean "never" by it.
     *
     * @throws IllegalStateException if the recurrence returns a time that does not lie after the given one
     */
    public static long next(Recurrence recurrence, long after) {
        Instant next = recurrence.after(Instant.ofEpochMilli(after));
        if (next == null || next.isAfter(MAX_TIME)) {
            return 0;
        }
        long millis = next.toEpochMilli();
        if (millis <= after) {
            throw new IllegalStateException("The recurrence " + recurrence.text() + " returned " + next
                    + ", which is not after " + Instant.ofEpochMilli(after));
        }
        return millis;
    }
}
