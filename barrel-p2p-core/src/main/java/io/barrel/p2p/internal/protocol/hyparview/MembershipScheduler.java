package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.membership.HyParViewConfig;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Schedules the timers of HyParView: the periodic ones, and a check when a backoff ends. Periods are jittered, so that
 * nodes do not act at the same time.
 */
final class MembershipScheduler {

    /** The shortest time between two checks of what is due. */
    private static final long MAINTAIN_MILLIS = 1_000;

    private final MembershipContext context;
    private final Map<MembershipTimer, Long> periods = new LinkedHashMap<>();
    private final long minCheckInterval;
    private long checkAt = Long.MAX_VALUE;

    MembershipScheduler(MembershipContext context) {
        this.context = context;
        HyParViewConfig config = context.config();
        add(new MembershipTimer.Shuffle(), config.shufflePeriod());
        this.minCheckInterval = Math.min(MAINTAIN_MILLIS, config.baseBackoff().toMillis());
        add(new MembershipTimer.Rotate(), config.rotatePeriod());
        add(new MembershipTimer.Heal(), config.healPeriod());
        if (config.optimize() == HyParViewConfig.Optimize.RTT) {
            // As often as there are new candidates.
            add(new MembershipTimer.Optimize(), config.shufflePeriod());
        }
    }

    private void add(MembershipTimer timer, Duration period) {
        periods.put(timer, period.toMillis());
    }

    void start() {
        periods.keySet().forEach(this::reschedule);
    }

    /** Sets the timer again; does nothing if it is not a periodic one. */
    void reschedule(MembershipTimer timer) {
        Long period = periods.get(timer);
        if (period != null) {
            context.schedule(timer, context.jittered(period));
        }
    }

    /**
     * Something is due at that time: sets a timer, unless one fires soon.
     *
     * @param at {@link Long#MAX_VALUE} for nothing
     */
    void scheduleCheck(long at, long now) {
        if (at < checkAt && checkAt - now > 2 * minCheckInterval) {
            long delay = Math.max(context.jittered(minCheckInterval), at <= now ? 0 : at - now);
            checkAt = now + delay;
            context.schedule(new MembershipTimer.Maintain(), delay);
        }
    }

    /** The timer of {@link #scheduleCheck} has fired. */
    void onCheckFired() {
        checkAt = Long.MAX_VALUE;
    }

    void stop() {
        periods.keySet().forEach(context::cancel);
        context.cancel(new MembershipTimer.Maintain());
        onCheckFired();
    }
}
