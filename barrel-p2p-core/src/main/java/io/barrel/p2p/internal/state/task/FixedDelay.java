package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.schedule.Recurrence;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/** A recurrence whose next tick is a fixed time after the end of the last run. */
public record FixedDelay(Duration delay) implements Recurrence {

    private static final String PREFIX = "fixed-delay:";

    public FixedDelay {
        FixedRate.check("A fixed delay", delay);
    }

    /** Whether a text is that of a fixed delay. */
    public static boolean isFixedDelay(String text) {
        return text.startsWith(PREFIX);
    }

    /** The delay in a text, in milliseconds; 0 if the text is something else. */
    static long millis(String text) {
        try {
            return isFixedDelay(text)
                    ? new FixedDelay(Duration.parse(text.substring(PREFIX.length())))
                            .delay()
                            .toMillis()
                    : 0;
        } catch (DateTimeParseException | IllegalArgumentException e) {
            // Any node may have written the text, for a recurrence of its own.
            return 0;
        }
    }

    /**
     * The plan after a run. No tick is ever missed.
     *
     * @param ended when the last run ended; 0 if there was none, and the first one is due now
     * @param before what follows from the former recurrence, if ticks of it are open
     */
    public TickPlan plan(long ended, long now, @Nullable TickPlan before) {
        if (before != null && before.run() != 0) {
            return before;
        }
        long previous = before != null ? before.previous() : ended == 0 ? now - delay.toMillis() : ended;
        int missed = before == null ? 0 : before.missed();
        long due = previous + delay.toMillis();
        return due > now ? new TickPlan(previous, 0, due, missed) : new TickPlan(previous, due, 0, missed);
    }

    @Override
    public String text() {
        return PREFIX + delay;
    }

    @Override
    public Instant after(Instant time) {
        return time.plus(delay);
    }

    @Override
    public String toString() {
        return text();
    }
}
