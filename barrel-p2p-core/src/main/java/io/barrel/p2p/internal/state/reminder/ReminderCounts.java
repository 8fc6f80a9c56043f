package io.barrel.p2p.internal.state.reminder;

import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.ReminderCondition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the reminders of one topic by their condition, without visiting them. The loop updates it and any thread reads
 * it, both under its monitor.
 */
public final class ReminderCounts {

    /** How many reminders wait for each due time. */
    private final NavigableMap<Long, Integer> byDueTime = new TreeMap<>();
    /** The reminders that are running, by name. The threads of the cluster bound their number. */
    private final Map<String, JobState> running = new HashMap<>();

    private long scheduled;
    private long failed;
    /** The due time before which {@link #overdue} counts. It follows the clock, so each time is visited once. */
    private long overdueBefore = Long.MIN_VALUE;

    private long overdue;

    /**
     * The counts at one time.
     *
     * @param next when the next reminder fires, in milliseconds since 1970; 0 if none does
     */
    public record Snapshot(long waiting, long overdue, long failed, long overrunning, long next) {

        /** The counts of a topic without reminders. */
        public static final Snapshot EMPTY = new Snapshot(0, 0, 0, 0, 0);

        public long count(ReminderCondition condition) {
            return switch (condition) {
                case WAITING -> waiting;
                case OVERDUE -> overdue;
                case FAILED -> failed;
            };
        }
    }

    /** The state of a reminder was replaced. It is null before the first one, and after the last one. */
    synchronized void onStateReplaced(String name, @Nullable JobState before, @Nullable JobState after) {
        if (before != null && running.remove(name) == null) {
            add(before, -1);
        }
        if (after != null && after.isRunning()) {
            running.put(name, after);
        } else if (after != null) {
            add(after, 1);
        }
    }

    private void add(JobState state, int change) {
        if (state.isFailed()) {
            failed += change;
        } else if (!state.isFinished()) {
            scheduled += change;
            overdue += state.due() < overdueBefore ? change : 0;
            byDueTime.merge(state.due(), change, (count, more) -> count + more == 0 ? null : count + more);
        }
    }

    synchronized Snapshot at(long wallMillis) {
        long before = wallMillis - ReminderCondition.OVERDUE_MILLIS;
        // The clock may also have been set back.
        overdue += before >= overdueBefore ? dueBetween(overdueBefore, before) : -dueBetween(before, overdueBefore);
        overdueBefore = before;
        long overrunning = 0;
        long next = byDueTime.isEmpty() ? 0 : byDueTime.firstKey();
        for (JobState state : running.values()) {
            overrunning += state.isOverrunning(wallMillis) ? 1 : 0;
            if (state.next() != 0 && (next == 0 || state.next() < next)) {
                next = state.next();
            }
        }
        return new Snapshot(scheduled - overdue + running.size(), overdue, failed, overrunning, next);
    }

    private long dueBetween(long from, long until) {
        return byDueTime.subMap(from, until).values().stream()
                .mapToLong(count -> count)
                .sum();
    }

    /** Whether any reminder is pending or running. */
    synchronized boolean hasUnfinished() {
        return scheduled > 0 || !running.isEmpty();
    }

    /** The reminders whose handlers are running on any node. */
    synchronized List<String> running() {
        return List.copyOf(running.keySet());
    }
}
