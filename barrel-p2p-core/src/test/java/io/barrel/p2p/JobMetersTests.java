package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.ScheduledJob;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The job meters that the alerts in deploy/ rely on. */
@Tag("long")
@Tag("extended")
class JobMetersTests extends LocalNodesTest {

    private final MeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void jobsThatFailOrHaveNoNodeAreCounted() {
        LocalNode node = start("n0");
        node.p2p.metrics().bindTo(registry);
        Recurrence often = Recurrence.every(Duration.ofSeconds(1));
        node.p2p.schedules().schedule("well", often, occurrence -> {});
        ScheduledJob failing = node.p2p.schedules().schedule("ill", often, occurrence -> {
            throw new IllegalStateException("as it should");
        });

        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> jobs("failing") == 1 && jobs("ok") == 1);
        assertThat(jobs("unattended")).isZero();
        failing.close();
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> jobs("unattended") == 1);
    }

    private double jobs(String state) {
        return registry.get("barrel.p2p.schedule.jobs")
                .tag("state", state)
                .gauge()
                .value();
    }
}
