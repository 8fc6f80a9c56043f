package io.barrel.p2p.schedule;

import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/** A notice to the client about the jobs of this node. Times are in milliseconds since 1970. */
sealed interface ScheduleNotice extends PartNotice {

    /**
     * Compute the plan of a job, and respond with {@link ScheduleCommand.Planned}.
     *
     * @param after the last tick that is finished, as in {@link Plan#of}
     * @param former the recurrence before the present one, if ticks of it are open
     */
    record Asked(String job, long after, long now, @Nullable FormerRecurrence former) implements ScheduleNotice {}

    /** A job is no longer paused, though nobody has resumed it. */
    record PauseLost(String job, NodeId writer) implements ScheduleNotice {}

    /** No job is running on this node, and none will begin before the next start. */
    record Retired() implements ScheduleNotice {}
}
