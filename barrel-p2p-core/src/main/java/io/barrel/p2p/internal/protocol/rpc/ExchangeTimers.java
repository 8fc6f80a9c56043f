package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.protocol.Effects;
import java.util.EnumSet;
import java.util.Set;

/** The scheduled timers of an exchange; each is scheduled at most once. */
final class ExchangeTimers {

    private final Set<ExchangeTimer> scheduled = EnumSet.noneOf(ExchangeTimer.class);
    private final Effects<MessageFrame, ExchangeTimer, ExchangeOutput> effects;

    ExchangeTimers(Effects<MessageFrame, ExchangeTimer, ExchangeOutput> effects) {
        this.effects = effects;
    }

    /** Sets a timer unless it is set. */
    void schedule(ExchangeTimer timer, long delayMillis) {
        if (scheduled.add(timer)) {
            effects.schedule(timer, delayMillis);
        }
    }

    void cancel(ExchangeTimer timer) {
        if (scheduled.remove(timer)) {
            effects.cancel(timer);
        }
    }

    void onFired(ExchangeTimer timer) {
        scheduled.remove(timer);
    }
}
