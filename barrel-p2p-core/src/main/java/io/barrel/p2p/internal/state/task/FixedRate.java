package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.schedule.Recurrence;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/** A fixed-rate recurrence: ticks at each multiple of a duration since 1970. */
public record FixedRate(Duration interval) implements Recurrence {

    /** Begins the text of intervals, before a colon. */
    public static final String KIND = "every";

    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MAX_INTERVAL = Duration.ofDays(3_650);

    public FixedRate {
        check("An interval", interval);
    }

    /** Checks the time between two runs. */
    static void check(String what, Duration time) {
        if (time.compareTo(MIN_INTERVAL) < 0 || time.compareTo(MAX_INTERVAL) > 0) {
            throw new IllegalArgumentException(what + " must be from 1 s to 3,650 days, not " + time);
        }
        if (!time.equals(Duration.ofMillis(time.toMillis()))) {
            throw new IllegalArgumentException(what + " must be in whole milliseconds, not " + time);
        }
    }

    /**
     * Reads what {@link #text} returns.
     *
     * @throws IllegalArgumentException if it is something else
     */
    public static FixedRate parse(String text) {
        try {
            return new FixedRate(Duration.parse(text.substring(KIND.length() + 1)));
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("Not an interval: " + text, e);
        }
    }

    @Override
    public String text() {
        return KIND + ":" + interval;
    }

    @Override
    public Instant after(Instant time) {
        long millis = interval.toMillis();
        return Instant.ofEpochMilli((Math.floorDiv(time.toEpochMilli(), millis) + 1) * millis);
    }

    @Override
    public String toString() {
        return text();
    }
}
