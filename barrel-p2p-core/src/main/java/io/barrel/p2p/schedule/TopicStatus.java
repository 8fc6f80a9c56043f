package io.barrel.p2p.schedule;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.state.reminder.ReminderCounts;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The reminders of a topic, according to one node. Immutable. */
public final class TopicStatus {

    private final String topic;
    private final List<NodeId> nodes;
    private final ReminderCounts.Snapshot counts;
    private final List<JobRun> lastRuns;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public TopicStatus(String topic, List<NodeId> nodes, ReminderCounts.Snapshot counts, List<JobRun> lastRuns) {
        this.topic = topic;
        this.nodes = List.copyOf(nodes);
        this.lastRuns = lastRuns;
        this.counts = counts;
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
        return counts.waiting();
    }

    /** How many should have fired more than a minute ago: no node handles them, or all are busy. */
    public long overdue() {
        return counts.overdue();
    }

    /** How many were given up, and are kept until {@link Reminders#fireNow} or {@link Reminders#cancel}. */
    public long failed() {
        return counts.failed();
    }

    /**
     * How many scheduled reminders have a running handler that {@linkplain ReminderStatus#isOverrunning takes too
     * long}.
     */
    public long overrunning() {
        return counts.overrunning();
    }

    /** When the next one fires, which has passed if one is overdue; empty if none is scheduled. */
    public Optional<Instant> next() {
        return counts.next() == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(counts.next()));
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
