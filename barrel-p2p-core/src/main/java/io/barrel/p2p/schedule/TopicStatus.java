package io.barrel.p2p.schedule;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.ReminderCondition;
import io.barrel.p2p.internal.state.task.ScheduleEntry;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The reminders of a topic, according to one node. Immutable. */
public final class TopicStatus {

    private final String topic;
    private final List<NodeId> nodes;
    private final Map<ReminderCondition, Long> counts = new EnumMap<>(ReminderCondition.class);
    private final long next;
    private final long overrunning;
    private final List<JobRun> lastRuns;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public TopicStatus(
            String topic,
            List<NodeId> nodes,
            Collection<ScheduleEntry> reminders,
            List<JobRun> lastRuns,
            long wallMillis) {
        this.topic = topic;
        this.nodes = List.copyOf(nodes);
        this.lastRuns = lastRuns;
        long first = 0;
        for (ScheduleEntry reminder : reminders) {
            JobState state = reminder.state();
            ReminderCondition condition = state == null ? null : ReminderCondition.of(state, wallMillis);
            if (state != null && condition != null) {
                counts.merge(condition, 1L, Long::sum);
                long time = state.next();
                first = time != 0 && (first == 0 || time < first) ? time : first;
            }
        }
        this.next = first;
        this.overrunning = reminders.stream()
                .map(ScheduleEntry::state)
                .filter(state -> state != null && state.isOverrunning(wallMillis))
                .count();
    }

    /** Its name. */
    public String topic() {
        return topic;
    }

    /** The nodes that handle it, ordered by name. If there is none, its reminders wait. */
    public List<NodeId> nodes() {
        return nodes;
    }

    /** How many reminders are scheduled, without those that are overdue. */
    public long waiting() {
        return count(ReminderCondition.WAITING);
    }

    /** How many should have fired more than a minute ago: no node handles them, or all are busy. */
    public long overdue() {
        return count(ReminderCondition.OVERDUE);
    }

    /** How many were given up, and are kept until {@link Reminders#fireNow} or {@link Reminders#cancel}. */
    public long failed() {
        return count(ReminderCondition.FAILED);
    }

    /**
     * How many scheduled reminders have a running handler that {@linkplain ReminderStatus#isOverrunning takes too
     * long}.
     */
    public long overrunning() {
        return overrunning;
    }

    private long count(ReminderCondition condition) {
        return counts.getOrDefault(condition, 0L);
    }

    /** When the next one fires, which has passed if one is overdue; empty if none is scheduled. */
    public Optional<Instant> next() {
        return next == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(next));
    }

    /**
     * The last 20 times that a handler ended on any node, the latest first, as far as this node knows. A node that has
     * just started knows the last run of each reminder that repeats or has failed, and those of the last 10 minutes.
     * Runs that were interrupted because their node stopped are left out.
     */
    public List<JobRun> lastRuns() {
        return lastRuns;
    }

    @Override
    public String toString() {
        return topic + ": " + waiting() + " waiting, " + overdue() + " overdue, " + failed() + " failed";
    }
}
