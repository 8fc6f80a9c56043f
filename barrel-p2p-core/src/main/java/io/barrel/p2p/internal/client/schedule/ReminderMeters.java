package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.state.task.ReminderCondition;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.function.ToLongFunction;

/** The meters of reminders, in any number of registries. Any thread. */
final class ReminderMeters {

    private static final String PREFIX = "barrel.p2p.reminder.";

    private final ToLongFunction<ReminderCondition> count;
    private final RunMeters runs;

    ReminderMeters(ToLongFunction<ReminderCondition> count, ActiveRuns active) {
        this.runs = new RunMeters(PREFIX, "Reminder runs on this node", active);
        this.count = count;
    }

    RunMeters runs() {
        return runs;
    }

    void bindTo(MeterRegistry registry) {
        runs.bindTo(registry);
        for (ReminderCondition condition : ReminderCondition.values()) {
            Gauge.builder(PREFIX + "reminders", count, counter -> counter.applyAsLong(condition))
                    .description("Reminders in the cluster, by state")
                    .tag("state", condition.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }
}
