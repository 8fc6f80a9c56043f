package io.barrel.p2p.internal.runtime.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** A limit on how many things of one kind may be in flight on a node. */
public enum SharedLimit {
    /** Messages that have not arrived or have no reply yet. */
    MESSAGES,
    /**
     * The messages in flight to one address of one node. The fullest such queue counts, measured against {@code
     * messaging.queue-length} or {@code messaging.queue-bytes}.
     */
    QUEUE,
    /** Broadcasts that wait to be sent. */
    BROADCASTS,
    /** Changes of services, reminders and maps that are not applied yet. */
    CHANGES;

    /**
     * Registers the meters.
     *
     * @param utilization the utilization of a limit, from 0 to 1; must not block
     */
    public static void bindTo(MeterRegistry registry, ToDoubleFunction<SharedLimit> utilization) {
        for (SharedLimit limit : values()) {
            Gauge.builder("barrel.p2p.limit.used", limit, utilization)
                    .description("Utilization of a limit, from 0 to 1")
                    .tag("limit", limit.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }
}
