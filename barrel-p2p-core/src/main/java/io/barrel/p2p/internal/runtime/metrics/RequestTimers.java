package io.barrel.p2p.internal.runtime.metrics;

import io.barrel.p2p.internal.base.problem.Measurements;
import io.barrel.p2p.messaging.MessagingFailure;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.List;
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

    /** A registration that fails is slow. After this many in a row, only every such measurement tries again. */
    private static final int RETRY_PERIOD = 100;

    private final Measurements measurements = new Measurements("barrel.p2p.request.duration");
    private final MeterRegistry registry;
    private final Map<String, Timer> messages = new ConcurrentHashMap<>();
    private final Map<String, Timer> requests = new ConcurrentHashMap<>();

    /** The measurements that have found no timer since its last registration, by kind and outcome. */
    private final Map<List<String>, Long> misses = new ConcurrentHashMap<>();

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
        measurements.record(() -> {
            Timer timer = timer(request, failure == null ? "ok" : failure.word());
            if (timer != null) {
                timer.record(nanos, TimeUnit.NANOSECONDS);
            }
        });
    }

    private @Nullable Timer timer(boolean request, String outcome) {
        Map<String, Timer> timers = request ? requests : messages;
        Timer timer = timers.get(outcome);
        if (timer != null) {
            return timer;
        }
        String kind = request ? "request" : "message";
        List<String> tags = List.of(kind, outcome);
        long missed = misses.merge(tags, 1L, Long::sum);
        if (missed > RETRY_PERIOD && missed % RETRY_PERIOD != 0) {
            return null;
        }
        // Not by computeIfAbsent: the registry has a lock of its own, and calls forget() with it.
        timer = register(kind, outcome);
        timers.put(outcome, timer);
        misses.remove(tags);
        return timer;
    }

    private Timer register(String kind, String outcome) {
        return Timer.builder(measurements.name())
                .description("Time until delivery, reply or failure")
                .publishPercentileHistogram()
                .tags("kind", kind, "outcome", outcome)
                .register(registry);
    }
}
