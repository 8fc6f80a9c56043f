package io.barrel.p2p.internal.state.job;

import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.state.task.RunLimit;
import io.barrel.p2p.internal.state.task.RunResult;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.internal.state.task.TaskDefinition;
import io.barrel.p2p.internal.state.task.TickPlan;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A command to this node about its jobs. Times are in milliseconds since 1970. */
public sealed interface ScheduleCommand extends StateCommand {

    /** This node has a job, with options that other nodes need not share; 0 for none. */
    record Declare(
            String job,
            TaskDefinition definition,
            long timeoutMillis,
            long initialDelayMillis,
            boolean exclusive,
            RetryBackoff backoff)
            implements ScheduleCommand {}

    /** This node has acquired or lost the lease of a job's or a topic's group. */
    record Leased(String group, boolean held) implements ScheduleCommand {}

    /** Replaces the limit, for jobs and reminders. */
    record Limit(RunLimit limit) implements ScheduleCommand {}

    /** A job is turned off on this node, or no longer is. */
    record TurnOff(String job, boolean off) implements ScheduleCommand {}

    /**
     * An operator asks for something.
     *
     * @param waitMillis how long it waits for this node to be synchronized; {@link Long#MAX_VALUE} until the node stops
     */
    record Operate(String job, JobOperations.Operation operation, long waitMillis) implements ScheduleCommand {

        @Override
        public boolean mayWait() {
            return waitMillis > 0;
        }
    }

    /** The application is starting and may yet pause its jobs, or it has started. */
    record Starting(boolean starting) implements ScheduleCommand {}

    /** This node no longer has a job. */
    record Withdraw(String job) implements ScheduleCommand {}

    /** The answer to {@link ScheduleNotice.PlanRequested}; without a plan if the recurrence failed. */
    record Planned(String job, long after, @Nullable TickPlan plan) implements ScheduleCommand {}

    /** A run has ended. */
    record Ended(String job, long scheduledFor, int attempt, RunResult result) implements ScheduleCommand {}

    /** The wall clock was changed: check at once which jobs are due. */
    record WallClockChanged() implements ScheduleCommand {}

    /** Another node requests that these entries are stored on the disk of this one. */
    record StoreCopy(NodeId from, List<ReplicaEntry> entries) implements ScheduleCommand {}

    /** This node is about to stop: begin no new runs, and wait for those in progress. */
    record Retire() implements ScheduleCommand {}

    @Override
    default String stateName() {
        return ScheduleCodec.REPLICA;
    }

    @Override
    default boolean isMandatory() {
        return !(this instanceof StoreCopy || this instanceof Operate);
    }
}
