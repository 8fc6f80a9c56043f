package io.barrel.p2p.internal.state.job;

import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.state.claim.ClaimView;
import io.barrel.p2p.internal.state.task.AttemptState;
import io.barrel.p2p.internal.state.task.JobControlState;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.OccurrenceState;
import io.barrel.p2p.internal.state.task.Redefinition;
import io.barrel.p2p.internal.state.task.ScheduleEntryTable;
import io.barrel.p2p.internal.state.task.TickPlan;
import io.barrel.p2p.schedule.JobOperationException.Reason;
import io.barrel.p2p.schedule.JobRun;
import org.jspecify.annotations.Nullable;

/** Applies operator commands on any node, by writing the job's entry. On the loop. */
public record JobOperations(StatePorts ports, ScheduleEntryTable table, ClaimView claims) {

    /** What an operator can ask for. */
    public enum Operation {
        RUN,
        INTERRUPT,
        PAUSE,
        RESUME,
        DELETE
    }

    /** Applies an operation; {@code local} is null unless this node declares the job. */
    CommandResult apply(String job, Operation operation, @Nullable LocalJob local) {
        JobState state = state(job, local);
        if (!table.isSynchronized()) {
            return Reason.NOT_SYNCHRONIZED.answer();
        }
        if (ports.clockIsWrong().getAsBoolean()) {
            // The node may have learned that while the operation waited.
            return CommandResult.WRONG_CLOCK;
        }
        if (state == null || state.isDeletedJob()) {
            return Reason.UNKNOWN_JOB.answer();
        }
        boolean hasNode = local != null
                || !claims.group(JobScheduler.NAMES.group(job)).participants().isEmpty();
        long now = ports.wallMillis().getAsLong();
        return switch (operation) {
            case RUN -> hasNode ? run(job, state, now) : Reason.NO_NODE.answer();
            case INTERRUPT -> table.requestInterrupt(job);
            case PAUSE -> pause(job, state, true, now);
            case RESUME -> pause(job, state, false, now);
            case DELETE -> hasNode ? Reason.DECLARED.answer() : delete(job, state, now);
        };
    }

    /** A job that this node declares exists, even if no holder of its seat has written its entry yet. */
    private @Nullable JobState state(String job, @Nullable LocalJob local) {
        JobState state = table.state(job);
        if (local != null && table.entry(job) == null) {
            return JobState.newJob(local.definition);
        }
        return local != null && state != null && state.isDeletedJob() ? state.with(local.definition) : state;
    }

    /** The entry stays until it expires, so that no older copy comes back. */
    private CommandResult delete(String job, JobState state, long now) {
        JobControlState off = state.control().withPaused(false, now).withOff(true);
        table.declare(job, state.with(JobState.CANCELLED.definition()).with(off));
        return CommandResult.DONE;
    }

    private CommandResult run(String job, JobState state, long now) {
        if (state.isRunning()) {
            return Reason.RUNNING.answer();
        }
        OccurrenceState occurrence = state.occurrence();
        boolean paused = state.control().paused();
        if (!state.isAwaitingRetry()) {
            if (!paused
                    && occurrence.scheduledFor() != 0
                    && occurrence.scheduledFor() - now < TickPlan.MIN_INTERVAL_MILLIS) {
                // The next tick serves as the requested run, because two occurrences cannot be so close.
                return CommandResult.DONE;
            }
            JobRun last = state.last();
            long id = last != null && last.scheduledFor().toEpochMilli() == now ? now + 1 : now;
            occurrence = OccurrenceState.of(id, paused ? 0 : occurrence.scheduledFor(), occurrence.missed());
        }
        table.declare(
                job,
                state.with(state.previous(), occurrence)
                        .with(state.control().withRequested(occurrence.scheduledFor()))
                        .retried(now, AttemptState.NONE));
        return CommandResult.DONE;
    }

    private CommandResult pause(String job, JobState state, boolean paused, long now) {
        JobControlState control = state.control();
        if (paused) {
            table.declare(job, state.with(control.withPaused(true, control.paused() ? control.pauseChangedAt() : now)));
        } else if (control.paused()) {
            table.declare(job, Redefinition.fromNow(state.with(control.withPaused(false, now)), now));
        }
        return CommandResult.DONE;
    }
}
