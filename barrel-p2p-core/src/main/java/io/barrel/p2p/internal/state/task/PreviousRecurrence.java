package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.schedule.Recurrence;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A recurrence that was replaced while ticks of it were due. Times are in milliseconds since 1970.
 *
 * @param text its text
 * @param first its first tick that had not begun
 * @param until when it was replaced
 */
public record PreviousRecurrence(String text, long first, long until) {

    /**
     * Its ticks until it was replaced, then those of the present recurrence.
     *
     * @param former what its text stands for; null if it has no tick after the first
     * @param present null for no ticks after the replacement
     */
    public Recurrence followedBy(@Nullable Recurrence former, @Nullable Recurrence present) {
        return new Recurrence() {
            @Override
            public String text() {
                return present == null ? text : text + ", then " + present.text();
            }

            @Override
            public @Nullable Instant after(Instant time) {
                if (time.toEpochMilli() < first) {
                    return Instant.ofEpochMilli(first);
                }
                Instant end = Instant.ofEpochMilli(until);
                Instant next = former != null && time.isBefore(end) ? former.after(time) : null;
                if (next != null && !next.isAfter(end)) {
                    return next;
                }
                return present == null ? null : present.after(time.isBefore(end) ? end : time);
            }
        };
    }
}
