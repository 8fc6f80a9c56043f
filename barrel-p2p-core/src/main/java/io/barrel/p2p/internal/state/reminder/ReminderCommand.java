package io.barrel.p2p.internal.state.reminder;

import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.RunResult;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.internal.state.task.TickPlan;
import io.barrel.p2p.schedule.HandlerOptions;
import org.jspecify.annotations.Nullable;

/** A command to this node about reminders. Times are in milliseconds since 1970. */
public sealed interface ReminderCommand extends StateCommand {

    /** The topic of the reminder. */
    String topic();

    /** This node has a handler for the topic. */
    record Handle(String topic, HandlerOptions options) implements ReminderCommand {}

    /** Interrupts the handler of a reminder, on whichever node it runs. */
    record Interrupt(String topic, String name) implements ReminderCommand {}

    /** The handler of this node for the topic was closed. */
    record Quit(String topic) implements ReminderCommand {}

    /** Sets or replaces a reminder. */
    record Set(String topic, String name, JobState state) implements ReminderCommand {

        @Override
        public int size() {
            return state.definition().payload().size();
        }
    }

    /**
     * Removes a reminder, whether or not this node knows it.
     *
     * @param revision the timestamp as of which it is removed; 0 for now
     */
    record Cancel(String topic, String name, long revision) implements ReminderCommand {

        /** The response if this node knew no such pending reminder. */
        public static final CommandResult UNKNOWN =
                new CommandResult(CommandResult.Outcome.DONE, "this node knew no such reminder");

        public Cancel(String topic, String name) {
            this(topic, name, 0);
        }
    }

    /** Fires a reminder immediately. */
    record FireNow(String topic, String name) implements ReminderCommand {}

    /** The answer to {@link ReminderPlanRequest}; without a plan if the recurrence failed or cannot be read here. */
    record Planned(
            String topic, String name, long after, @Nullable TickPlan plan) implements ReminderCommand {}

    /** A handler has ended. */
    record Ended(String topic, String name, long scheduledFor, int attempt, RunResult result)
            implements ReminderCommand {}

    @Override
    default String stateName() {
        return ScheduleCodec.REPLICA;
    }

    @Override
    default boolean isMandatory() {
        // The outcome of these four commands is reported to the application, so they may be refused.
        return !(this instanceof Set || this instanceof Cancel || this instanceof FireNow || this instanceof Interrupt);
    }
}
