package io.barrel.p2p.internal.runtime.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.messaging.MessagingFailure;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RequestTimersTests {

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final RequestTimers timers = new RequestTimers(meters);

    private Timer timer(String kind, String outcome) {
        return meters.get("barrel.p2p.request.duration")
                .tags("kind", kind, "outcome", outcome)
                .timer();
    }

    @Test
    void eachKindAndOutcomeHasATimerFromItsFirstMessageOn() {
        assertThat(meters.getMeters()).isEmpty();
        timers.onCompleted(false, null, 5);
        timers.onCompleted(false, null, 6);
        timers.onCompleted(true, null, 20);
        timers.onCompleted(true, MessagingFailure.NO_HANDLER, 30);

        assertThat(timer("message", "ok").count()).isEqualTo(2);
        assertThat(timer("message", "ok").totalTime(TimeUnit.NANOSECONDS)).isEqualTo(11);
        assertThat(timer("request", "ok").totalTime(TimeUnit.NANOSECONDS)).isEqualTo(20);
        assertThat(timer("request", "no_handler").totalTime(TimeUnit.NANOSECONDS))
                .isEqualTo(30);
    }

    @Test
    void registrationThatFailsOnceCostsOneMeasurement() {
        failRegistrations(1);

        timers.onCompleted(true, null, 5);
        timers.onCompleted(true, null, 6);

        assertThat(timer("request", "ok").totalTime(TimeUnit.NANOSECONDS)).isEqualTo(6);
    }

    @Test
    void registrationThatKeepsFailingIsSeldomRepeatedAndHindersNoOther() {
        AtomicInteger attempts = failRegistrations(Integer.MAX_VALUE);

        for (int i = 0; i < 10_000; i++) {
            timers.onCompleted(true, null, 5);
        }
        timers.onCompleted(false, null, 6);

        assertThat(attempts).hasValue(199);
        assertThat(timer("message", "ok").count()).isEqualTo(1);
    }

    private AtomicInteger failRegistrations(int times) {
        AtomicInteger attempts = new AtomicInteger();
        meters.config().meterFilter(new MeterFilter() {
            @Override
            public Meter.Id map(Meter.Id id) {
                if ("request".equals(id.getTag("kind")) && attempts.incrementAndGet() <= times) {
                    throw new NoClassDefFoundError("from the test");
                }
                return id;
            }
        });
        return attempts;
    }

    @Test
    void timerThatIsRemovedFromTheRegistryIsRegisteredAgain() {
        timers.onCompleted(false, null, 5);
        meters.clear();
        timers.onCompleted(false, null, 6);

        assertThat(timer("message", "ok").count()).isEqualTo(1);
    }
}
