package io.barrel.p2p.schedule;

import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A command to this node about its jobs. Times are in milliseconds since 1970. */
sealed interface ScheduleCommand extends Command {

    /** This node has a job, with options that other nodes need not share; 0 for none. */
    record Declare(String job, Declaration declaration, long timeoutMillis, long initialDelayMillis)
            implements ScheduleCommand {}

    /** A job is turned off on this node, or no longer is. */
    record TurnOff(String job, boolean off) implements ScheduleCommand {}

    /** An operator asks for something. */
    record Operate(String job, JobOperations.Operation operation) implements ScheduleCommand {}

    /** This node no longer has a job. */
    record Withdraw(String job) implements ScheduleCommand {}

    /** The answer to {@link ScheduleNotice.Asked}; without a plan if the recurrence failed. */
    record Planned(String job, long after, @Nullable Plan plan) implements ScheduleCommand {}

    /** A run has ended. */
    record Ended(String job, long scheduledFor, int attempt, Result result) implements ScheduleCommand {}

    /** The wall clock was changed: check at once which jobs are due. */
    record Look() implements ScheduleCommand {}

    /** Another node requests that these entries are stored on the disk of this one. */
    record Hold(NodeId from, List<ReplicaEntry> entries) implements ScheduleCommand {}

    /** This node is about to stop: begin no new runs, and wait for those in progress. */
    record Retire() implements ScheduleCommand {}

    @Override
    default String part() {
        return ScheduleCodec.REPLICA;
    }

    @Override
    default boolean mustBeTaken() {
        return !(this instanceof Hold || this instanceof Operate);
    }
}
