package io.barrel.p2p.internal.state.reminder;

import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.state.task.TaskDefinition;
import io.barrel.p2p.internal.state.task.TickPlan;

/**
 * Asks the client to compute the next ticks of a repeated reminder, and to reply with {@link ReminderCommand.Planned}.
 * Times are in milliseconds since 1970.
 *
 * @param due its time
 * @param after the last tick that is finished, as in {@link TickPlan#of}
 */
public record ReminderPlanRequest(String topic, String name, TaskDefinition definition, long due, long after, long now)
        implements StateNotice {}
