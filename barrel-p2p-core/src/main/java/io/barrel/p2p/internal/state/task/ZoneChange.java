package io.barrel.p2p.internal.state.task;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * A change of a cron recurrence, {@code cron:<expression> <zone>}, in nothing but its zone. It moves each tick, and
 * must move none across the moment of the change: that tick would run twice, or never. Times are in milliseconds since
 * 1970. Immutable.
 *
 * @param former the text of the former recurrence
 */
record ZoneChange(String former, ZoneId from, ZoneId to) {

    /** The change between two texts; null if they differ in more than a zone that this node knows. */
    static @Nullable ZoneChange between(String former, String present) {
        int zone = former.lastIndexOf(' ') + 1;
        if (!former.startsWith("cron:") || !present.startsWith(former.substring(0, zone))) {
            return null;
        }
        try {
            return new ZoneChange(former, ZoneId.of(former.substring(zone)), ZoneId.of(present.substring(zone)));
        } catch (DateTimeException e) {
            // Any node may have written the text, for a recurrence of its own.
            return null;
        }
    }

    /**
     * The former recurrence, for as long as it must stay in force. Null if no tick crosses the change, or if the ticks
     * are so close together that others take its place.
     *
     * @param last the last tick that has begun; 0 if there is none
     * @param next the tick after it; 0 if it is not known
     */
    @Nullable
    PreviousRecurrence transition(long last, long next, long now) {
        if (last == 0 || next - last <= Math.abs(moved(last) - last)) {
            return null;
        }
        long reached = next <= now ? next : last;
        if (moved(reached) > now) {
            return new PreviousRecurrence(former, reached, moved(reached));
        }
        return next > now && moved(next) <= now ? new PreviousRecurrence(former, next, next) : null;
    }

    /** When the new zone has the local time that the former one has at a tick. */
    private long moved(long tick) {
        return Instant.ofEpochMilli(tick)
                .atZone(from)
                .withZoneSameLocal(to)
                .toInstant()
                .toEpochMilli();
    }
}
