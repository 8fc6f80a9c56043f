package io.barrel.p2p.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/** A fixed-rate recurrence: ticks at each multiple of a duration since 1970. */
record Interval(Duration interval) implements Recurrence {

    /** Begins the text of intervals, before a colon. */
    static final String KIND = "every";

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(3_650);

    Interval {
        check("An interval", interval);
    }

    /** Checks the time between two runs. */
    static void check(String what, Duration time) {
        if (time.compareTo(SHORTEST) < 0 || time.compareTo(LONGEST) > 0) {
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
    static Interval parse(String text) {
        try {
            return new Interval(Duration.parse(text.substring(KIND.length() + 1)));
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
