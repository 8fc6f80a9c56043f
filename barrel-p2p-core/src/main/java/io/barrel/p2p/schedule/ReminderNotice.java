package io.barrel.p2p.schedule;

import io.barrel.p2p.replica.PartNotice;

/** Tells the client what to do for the reminders whose topics this node handles. Times are in milliseconds since 1970. */
sealed interface ReminderNotice extends PartNotice {

    /**
     * Work out what follows for a repeated reminder, and answer with {@link ReminderCommand.Planned}.
     *
     * @param due its time
     * @param after the last tick that is finished, as in {@link Plan#of}
     */
    record Asked(String topic, String name, Declaration declaration, long due, long after, long now)
            implements ReminderNotice {}

    /** Call the handler, then send {@link ReminderCommand.Ended}. */
    record Run(String topic, String name, Declaration declaration, Turn turn) implements ReminderNotice {}

    /** Do something about a handler that is under way. */
    record Intervene(String topic, String name, Intervention intervention) implements ReminderNotice {}
}
