package io.barrel.p2p.schedule;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.ReminderCondition;
import io.barrel.p2p.internal.state.task.RunOwner;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;

/** A reminder, according to one node. Immutable. */
public final class ReminderStatus {

    private final String topic;
    private final String name;
    private final JobState state;
    private final boolean overdue;
    private final boolean overrunning;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public ReminderStatus(String topic, String name, JobState state, long wallMillis) {
        this.topic = topic;
        this.name = name;
        this.state = state;
        this.overdue = ReminderCondition.of(state, wallMillis) == ReminderCondition.OVERDUE;
        this.overrunning = state.isOverrunning(wallMillis);
    }

    /** Its topic. */
    public String topic() {
        return topic;
    }

    /** Its name. */
    public String name() {
        return name;
    }

    /** The text of its recurrence, such as {@code every:PT15M}; empty if it fires once. */
    public Optional<String> recurrence() {
        String text = state.definition().recurrence();
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    /** The payload for its handler; read-only. Empty if it does not fire again, unless it was given up. */
    public ByteBuffer payload() {
        return state.definition().payload().asReadOnlyByteBuffer();
    }

    /** When it fires next, which may have passed if no node can handle it; empty if it does not fire again. */
    public Optional<Instant> next() {
        long next = state.next();
        return next == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(next));
    }

    /** Whether it should have fired more than a minute ago: no node handles its topic, or all are busy. */
    public boolean isOverdue() {
        return overdue;
    }

    /**
     * Whether its handler takes longer than its timeout, or without one, than the time to its next occurrence (at least
     * 5 s; a minute if it fires once).
     */
    public boolean isOverrunning() {
        return overrunning;
    }

    /** The node whose handler is running; empty if none is. */
    public Optional<NodeId> runningOn() {
        return Optional.ofNullable(state.runner()).map(RunOwner::node);
    }

    /**
     * How many attempts the current occurrence has had, including one that is running; 0 if none has begun. For a
     * {@linkplain #isFailed failed} reminder, how many it had before it was given up.
     */
    public int attempts() {
        JobRun last = state.last();
        return last != null && isFailed() ? last.attempt() : state.occurrence().attempt();
    }

    /**
     * Whether it was given up and does not fire again. It is kept until {@link Reminders#fireNow} or
     * {@link Reminders#cancel}. Other reminders that do not fire again are forgotten after 10 minutes.
     */
    public boolean isFailed() {
        return state.isFailed();
    }

    /** The last time that it fired, whether its handler succeeded or failed; empty if none is known. */
    public Optional<JobRun> lastRun() {
        return Optional.ofNullable(state.last()).map(run -> run.named(name));
    }

    /** The last time that its handler failed; empty if none is known. */
    public Optional<JobRun> lastFailure() {
        return Optional.ofNullable(state.failure()).map(run -> run.named(name));
    }

    /** How many times it did not fire because it would have been too late. */
    public long missed() {
        return state.totalMissed();
    }

    @Override
    public String toString() {
        return topic + "/" + name + ", next " + next().map(Instant::toString).orElse("never");
    }
}
