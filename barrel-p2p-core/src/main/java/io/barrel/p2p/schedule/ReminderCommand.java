package io.barrel.p2p.schedule;

import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.Command;
import org.jspecify.annotations.Nullable;

/** A command to this node about reminders. Times are in milliseconds since 1970. */
sealed interface ReminderCommand extends Command {

    /** The topic of the reminder. */
    String topic();

    /** This node has a handler for the topic, with a timeout for reminders without their own; 0 for none. */
    record Handle(String topic, long timeoutMillis) implements ReminderCommand {}

    /** Has the handler of a reminder interrupted, on whichever node it is at work. */
    record Interrupt(String topic, String name) implements ReminderCommand {}

    /** The handler of this node for the topic was closed. */
    record Quit(String topic) implements ReminderCommand {}

    /** Sets or replaces a reminder. */
    record Set(String topic, String name, JobState state) implements ReminderCommand {

        @Override
        public int size() {
            return state.declaration().payload().size();
        }
    }

    /**
     * Removes a reminder, whether or not this node knows it.
     *
     * @param revision the stamp as of which it is removed; 0 for now
     */
    record Cancel(String topic, String name, long revision) implements ReminderCommand {

        /** The answer if this node did not know a reminder to come. */
        static final Answer UNKNOWN = new Answer(Answer.Outcome.DONE, "this node knew no such reminder");

        Cancel(String topic, String name) {
            this(topic, name, 0);
        }
    }

    /** Has a reminder come at once. */
    record Hurry(String topic, String name) implements ReminderCommand {}

    /** The answer to {@link ReminderPlanRequest}; without a plan if the recurrence failed or cannot be read here. */
    record Planned(
            String topic, String name, long after, @Nullable Plan plan) implements ReminderCommand {}

    /** A handler has ended. */
    record Ended(String topic, String name, long scheduledFor, int attempt, Result result) implements ReminderCommand {}

    @Override
    default String part() {
        return ScheduleCodec.REPLICA;
    }

    @Override
    default boolean mustBeTaken() {
        // The application learns what became of the others.
        return !(this instanceof Set || this instanceof Cancel || this instanceof Hurry || this instanceof Interrupt);
    }
}
