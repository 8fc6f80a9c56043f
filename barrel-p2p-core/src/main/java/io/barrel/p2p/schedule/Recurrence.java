package io.barrel.p2p.schedule;

import io.barrel.p2p.internal.state.task.FixedDelay;
import io.barrel.p2p.internal.state.task.FixedRate;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The times at which a job runs. They must depend on nothing but the {@linkplain #text text}, so that all nodes with
 * the same text get the same times. Called by any thread; must not block.
 */
public interface Recurrence {

    /**
     * Describes the times, such as {@code every:PT15M}, in 1 to 500 characters. It should be the same on all nodes that
     * have the job.
     */
    String text();

    /**
     * The first tick after a time, in whole milliseconds. Two ticks must be at least a second apart.
     *
     * @return the tick; null if no more follow
     */
    @Nullable
    Instant after(Instant time);

    /**
     * Regular intervals, counted from 1970-01-01T00:00Z: {@code every(Duration.ofMinutes(15))} ticks at each full
     * quarter of an hour, no matter when the nodes were started.
     *
     * @param interval 1 s to 3,650 days, in whole milliseconds
     * @throws IllegalArgumentException if the interval is out of bounds
     */
    static Recurrence every(Duration interval) {
        return new FixedRate(interval);
    }

    /**
     * A pause between the end of one run and the beginning of the next, on whichever node. The first run of a new job
     * begins at once, and no run is ever missed. For jobs only, not for reminders.
     *
     * @param delay 1 s to 3,650 days, in whole milliseconds
     * @throws IllegalArgumentException if the delay is out of bounds
     */
    static Recurrence fixedDelay(Duration delay) {
        return new FixedDelay(delay);
    }
}
