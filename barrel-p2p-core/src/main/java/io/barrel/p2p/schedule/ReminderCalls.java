package io.barrel.p2p.schedule;

import io.barrel.p2p.replica.PartOutput;
import java.util.function.Consumer;

/**
 * Tells the client what to do for the reminders of a topic. On the loop.
 *
 * @param once gets the plan of a reminder that comes once, for which no code of the application is needed
 */
record ReminderCalls(String topic, TaskBook entries, Planned once, Consumer<PartOutput> outputs) implements TaskCalls {

    /** As {@link Progress#planned}. */
    interface Planned {
        void planned(Task reminder, long after, Plan plan);
    }

    @Override
    public void ask(Task reminder, long after, long wallMillis) {
        ScheduleEntry entry = entries.entry(reminder.name);
        JobState state = entry == null ? null : entry.state();
        if (state == null) {
            return;
        }
        long time = state.turn().scheduledFor();
        if (reminder.declaration.recurrence().isEmpty()) {
            once.planned(reminder, after, Plan.once(reminder.declaration, time, after, wallMillis));
        } else {
            tell(new ReminderNotice.Asked(topic, reminder.name, reminder.declaration, time, after, wallMillis));
        }
    }

    @Override
    public void run(Task reminder, Turn turn) {
        tell(new ReminderNotice.Run(topic, reminder.name, reminder.declaration, turn));
    }

    @Override
    public void intervene(String reminder, Intervention intervention) {
        tell(new ReminderNotice.Intervene(topic, reminder, intervention));
    }

    private void tell(ReminderNotice notice) {
        outputs.accept(new PartOutput.Notify(notice));
    }
}
