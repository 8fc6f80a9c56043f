package io.barrel.p2p.internal.runtime.metrics;

import io.barrel.p2p.messaging.MessagingFailure;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * How long messages and requests took: a timer per kind and outcome, registered by the first of them. The timers are
 * kept here, because the registry needs several new objects to find one, per message and on the loop. Any thread may
 * call it; the timers are in concurrent maps.
 */
final class RequestTimers {

    private final MeterRegistry registry;
    private final Map<String, Timer> messages = new ConcurrentHashMap<>();
    private final Map<String, Timer> requests = new ConcurrentHashMap<>();

    RequestTimers(MeterRegistry registry) {
        this.registry = registry;
        registry.config().onMeterRemoved(this::forget);
    }

    /** A timer that is removed from the registry is registered again with the next message. */
    private void forget(Meter removed) {
        messages.values().remove(removed);
        requests.values().remove(removed);
    }

    void onCompleted(boolean request, @Nullable MessagingFailure failure, long nanos) {
        Map<String, Timer> timers = request ? requests : messages;
        String outcome = failure == null ? "ok" : failure.word();
        Timer timer = timers.get(outcome);
        if (timer == null) {
            // Not by computeIfAbsent: the registry has a lock of its own, and calls forget() with it.
            timer = register(request ? "request" : "message", outcome);
            timers.put(outcome, timer);
        }
        timer.record(nanos, TimeUnit.NANOSECONDS);
    }

    private Timer register(String kind, String outcome) {
        return Timer.builder("barrel.p2p.request.duration")
                .description("Time until delivery, reply or failure")
                .publishPercentileHistogram()
                .tags("kind", kind, "outcome", outcome)
                .register(registry);
    }
}
