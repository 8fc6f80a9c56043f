package io.barrel.p2p.messaging;

import io.barrel.p2p.machine.Effects;
import java.util.EnumSet;
import java.util.Set;

/** The scheduled timers of an exchange; each is scheduled at most once. */
final class Timers {

    private final Set<ExchangeTimer> set = EnumSet.noneOf(ExchangeTimer.class);
    private final Effects<MessageFrame, ExchangeTimer, ExchangeOutput> effects;

    Timers(Effects<MessageFrame, ExchangeTimer, ExchangeOutput> effects) {
        this.effects = effects;
    }

    /** Sets a timer unless it is set. */
    void set(ExchangeTimer timer, long delayMillis) {
        if (set.add(timer)) {
            effects.schedule(timer, delayMillis);
        }
    }

    void fired(ExchangeTimer timer) {
        set.remove(timer);
    }
}
