package io.barrel.p2p.spring.boot.internal.outbox;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/** The meters of the outbox. */
public record OutboxMeters(OutboxRelay relay) implements MeterBinder {

    private static final String PREFIX = "barrel.p2p.jdbc.outbox.";

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder(PREFIX + "pending", relay, source -> source.status().pending())
                .description("Committed outbox rows not yet deleted")
                .register(registry);
        Gauge.builder(PREFIX + "skipped", relay, source -> source.status().skipped())
                .description("Outbox rows that this node cannot apply")
                .register(registry);
        FunctionCounter.builder(
                        PREFIX + "recovered", relay, source -> source.status().recovered())
                .description("Outbox rows applied on behalf of their writer")
                .register(registry);
        FunctionCounter.builder(
                        PREFIX + "failures", relay, source -> source.status().failures())
                .description("Failed attempts to drain the outbox")
                .register(registry);
    }
}
