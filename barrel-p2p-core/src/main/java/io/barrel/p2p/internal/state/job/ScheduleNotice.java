package io.barrel.p2p.internal.state.job;

import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.state.task.PreviousRecurrence;
import io.barrel.p2p.internal.state.task.TickPlan;
import org.jspecify.annotations.Nullable;

/** A notice to the client about the jobs of this node. Times are in milliseconds since 1970. */
public sealed interface ScheduleNotice extends StateNotice {

    /**
     * Compute the plan of a job, and respond with {@link ScheduleCommand.Planned}.
     *
     * @param after the last tick that is finished, as in {@link TickPlan#of}
     * @param former the recurrence before the present one, if ticks of it are open
     */
    record PlanRequested(
            String job, long after, long now, @Nullable PreviousRecurrence former) implements ScheduleNotice {}

    /** No job is running on this node, and none will begin before the next start. */
    record Retired() implements ScheduleNotice {}
}
