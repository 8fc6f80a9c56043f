package io.barrel.p2p.schedule;

import io.barrel.p2p.replica.PartNotice;

/**
 * Asks the client to compute the next ticks of a repeated reminder, and to reply with {@link ReminderCommand.Planned}.
 * Times are in milliseconds since 1970.
 *
 * @param due its time
 * @param after the last tick that is finished, as in {@link Plan#of}
 */
record ReminderPlanRequest(String topic, String name, Declaration declaration, long due, long after, long now)
        implements PartNotice {}
