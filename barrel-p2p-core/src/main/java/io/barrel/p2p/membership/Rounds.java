package io.barrel.p2p.membership;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Schedules the timers of HyParView: the periodic ones, and a check when a backoff ends. Periods are jittered, so that
 * nodes do not act at the same time.
 */
final class Rounds {

    /** The shortest time between two checks of what is due. */
    private static final long MAINTAIN_MILLIS = 1_000;

    private final Surroundings around;
    private final Map<MembershipTimer, Long> periods = new LinkedHashMap<>();
    private final long pause;
    private long checkAt = Long.MAX_VALUE;

    Rounds(Surroundings around) {
        this.around = around;
        HyParViewConfig config = around.config();
        add(new MembershipTimer.Shuffle(), config.shufflePeriod());
        this.pause = Math.min(MAINTAIN_MILLIS, config.baseBackoff().toMillis());
        add(new MembershipTimer.Rotate(), config.rotatePeriod());
        add(new MembershipTimer.Heal(), config.healPeriod());
        if (config.optimize() == HyParViewConfig.Optimize.RTT) {
            // As often as there are new candidates.
            add(new MembershipTimer.Approach(), config.shufflePeriod());
        }
    }

    private void add(MembershipTimer timer, Duration period) {
        periods.put(timer, period.toMillis());
    }

    void begin() {
        periods.keySet().forEach(this::again);
    }

    /** Sets the timer again; does nothing if it is not a periodic one. */
    void again(MembershipTimer timer) {
        Long period = periods.get(timer);
        if (period != null) {
            around.schedule(timer, around.jittered(period));
        }
    }

    /**
     * Something is due at that time: sets a timer, unless one fires soon.
     *
     * @param at {@link Long#MAX_VALUE} for nothing
     */
    void due(long at, long now) {
        if (at < checkAt && checkAt - now > 2 * pause) {
            long delay = Math.max(around.jittered(pause), at <= now ? 0 : at - now);
            checkAt = now + delay;
            around.schedule(new MembershipTimer.Maintain(), delay);
        }
    }

    /** The timer has fired. */
    void checked() {
        checkAt = Long.MAX_VALUE;
    }

    void end() {
        periods.keySet().forEach(around::cancel);
        around.cancel(new MembershipTimer.Maintain());
        checked();
    }
}
