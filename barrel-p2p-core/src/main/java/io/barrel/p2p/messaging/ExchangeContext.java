package io.barrel.p2p.messaging;

import io.barrel.p2p.machine.Effects;

/** What the classes of an {@link Exchange} share. */
record ExchangeContext(
        MessagingConfig config,
        ExchangePorts ports,
        Effects<MessageFrame, ExchangeTimer, ExchangeOutput> effects,
        Timers timers) {

    void emit(ExchangeOutput output) {
        effects.emit(output);
    }
}
