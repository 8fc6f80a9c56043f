package io.barrel.p2p.internal.runtime.metrics;

import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;

/** The meters of the shared store. */
public final class SharedStoreMeters {

    private static final String PREFIX = "barrel.p2p.jdbc.store.";

    private SharedStoreMeters() {}

    /** Registers the meters. */
    public static void bindTo(MeterRegistry registry, SharedStoreView view, Clock clock) {
        Gauge.builder(PREFIX + "up", view, current -> current.problem().isEmpty() ? 1 : 0)
                .description("1 if the last write to the database and the last reconciliation succeeded, else 0")
                .register(registry);
        Gauge.builder(PREFIX + "pending", view, current -> current.backlog().rows())
                .description("Local changes not yet in the database")
                .register(registry);
        Gauge.builder(PREFIX + "lag", view, current -> current.backlog().lagMillis(clock.millis()) / 1_000.0)
                .description("Age of the oldest change not yet in the database")
                .baseUnit("seconds")
                .register(registry);
        FunctionCounter.builder(PREFIX + "failures", view, SharedStoreView::failures)
                .description("Failed database calls and refused writes")
                .register(registry);
        FunctionCounter.builder(PREFIX + "set.aside", view, SharedStoreView::setAside)
                .description("Rows and entries set aside because the database was restored, outdated or replaced")
                .register(registry);
    }
}
