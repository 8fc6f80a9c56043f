package io.barrel.p2p.schedule;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The meters of reminders, in any number of registries. Any thread. */
final class ReminderMeters {

    private static final String PREFIX = "barrel.p2p.reminder.";

    private final ToLongFunction<Condition> count;
    private final RunMeters runs;

    /** The state of a reminder, as the meter counts it. */
    enum Condition {
        WAITING,
        /** It was due more than a minute ago and did not come: no node handles its topic, or all are busy. */
        OVERDUE,
        FAILED;

        private static final long OVERDUE_MILLIS = 60_000;

        /** The condition of a reminder; null if it has come for the last time or was cancelled. */
        static @Nullable Condition of(JobState state, long wallMillis) {
            if (state.isOver()) {
                return state.isFailed() ? FAILED : null;
            }
            return state.runner() == null && wallMillis - state.due() > OVERDUE_MILLIS ? OVERDUE : WAITING;
        }
    }

    ReminderMeters(ToLongFunction<Condition> count, ActiveRuns active) {
        this.runs = new RunMeters(PREFIX, "Calls of handlers of reminders on this node", active);
        this.count = count;
    }

    RunMeters runs() {
        return runs;
    }

    void bindTo(MeterRegistry registry) {
        runs.bindTo(registry);
        for (Condition condition : Condition.values()) {
            Gauge.builder(PREFIX + "reminders", count, of -> of.applyAsLong(condition))
                    .description("Reminders in the cluster, by state")
                    .tag("state", condition.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }
}
