package io.barrel.p2p.schedule;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.GroupView.Participant;
import io.barrel.p2p.internal.state.task.JobControlState;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.RunOwner;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A job, according to one node. Immutable. */
public final class JobStatus {

    private final String name;
    private final JobState state;
    private final ByteString runs;
    private final List<Participant> nodes;
    private final boolean overrunning;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public JobStatus(String name, JobState state, ByteString runs, List<Participant> nodes, boolean overrunning) {
        this.overrunning = overrunning;
        this.name = name;
        this.state = state;
        this.runs = runs;
        this.nodes = List.copyOf(nodes);
    }

    /** The name of the job. */
    public String name() {
        return name;
    }

    /** The text of its recurrence, such as {@code every:PT15M}. */
    public String recurrence() {
        return state.definition().recurrence();
    }

    /**
     * The nodes that can run the job, ordered by name. If there is none, it does not run, and is forgotten after 7
     * days.
     */
    public List<NodeId> nodes() {
        return nodes.stream().map(Participant::node).toList();
    }

    /**
     * Whether a run takes longer than its timeout, or without one, than the time from its tick to the next (at least 5
     * s; a minute if no tick follows). On the node of the run, also whether a run ignores its interrupt.
     */
    public boolean isOverrunning() {
        return overrunning;
    }

    /** When an operator paused the job; empty if it is not paused. */
    public Optional<Instant> pausedSince() {
        JobControlState control = state.control();
        return control.paused() ? Optional.of(Instant.ofEpochMilli(control.pauseChangedAt())) : Optional.empty();
    }

    /** Whether the job is {@linkplain Schedules#turnOff turned off} on all nodes. */
    public boolean isOff() {
        return state.control().off() && nodes.isEmpty();
    }

    /** The node on which the job runs at the moment; empty if it is not running. */
    public Optional<NodeId> runningOn() {
        return Optional.ofNullable(state.runner()).map(RunOwner::node);
    }

    /**
     * When the job runs next: at its next tick, or earlier if another attempt is due. Empty if it will not run again,
     * is paused or off, during the initial delay of a new job, and for a moment after its recurrence has changed.
     */
    public Optional<Instant> next() {
        boolean paused = state.isBlockedByPause() || (state.control().paused() && state.runner() != null);
        long next = paused || isOff() ? 0 : state.next();
        return next == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(next));
    }

    /** How many attempts the current occurrence has had, including one that is running; 0 if none has begun. */
    public int attempts() {
        return state.occurrence().attempt();
    }

    /** The last run that ended, whether it succeeded or failed; empty if none is known. */
    public Optional<JobRun> lastRun() {
        return Optional.ofNullable(state.last()).map(run -> run.named(name));
    }

    /** The last run that failed; empty if none is known. */
    public Optional<JobRun> lastFailure() {
        return Optional.ofNullable(state.failure()).map(run -> run.named(name));
    }

    /**
     * The last 20 runs that ended, the latest first. Each attempt counts as a run, even if its node died; runs that
     * were interrupted because their node stopped are left out. Long errors are truncated. After a network partition,
     * the runs of one side are missing.
     */
    public List<JobRun> lastRuns() {
        return ScheduleCodec.runs(runs).stream().map(run -> run.named(name)).toList();
    }

    /** How many ticks were skipped since the cluster has known the job. */
    public long missed() {
        return state.totalMissed();
    }

    @Override
    public String toString() {
        return name + " (" + recurrence() + "), next "
                + next().map(Instant::toString).orElse("never");
    }
}
