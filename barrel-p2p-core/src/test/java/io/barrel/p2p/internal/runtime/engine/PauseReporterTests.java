package io.barrel.p2p.internal.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.LogCapture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a node says about the cause of its pauses. */
class PauseReporterTests {

    private final LogCapture log = new LogCapture("io.barrel.p2p.engine.Pauses");
    private final PauseDetector detector = new PauseDetector();
    private final PauseReporter reporter =
            new PauseReporter(NodeId.of("a@h"), this::cpuNanos, () -> true, millis -> {});
    private long now;
    private long cpuMillis;
    private int samples;

    @BeforeEach
    void start() {
        detector.setListener(reporter);
        heartbeatAfter(60_000, 10_000);
    }

    @AfterEach
    void closeLog() {
        log.close();
    }

    private long cpuNanos() {
        samples++;
        return TimeUnit.MILLISECONDS.toNanos(cpuMillis);
    }

    private void heartbeatAfter(long millis, long computedMillis) {
        now += millis;
        cpuMillis += computedMillis;
        detector.heartbeat(now, now);
    }

    @Test
    void loopThatWasComputingIsNotAdvisedMoreHeap() {
        for (int i = 0; i < 3; i++) {
            heartbeatAfter(3_000, 2_700);
        }

        assertThat(log.messages(Level.WARN))
                .hasSize(3)
                .allSatisfy(
                        line -> assertThat(line).contains("computing for 90%").doesNotContain("heap"));
        assertThat(reporter.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.cause()).contains("3 times", "computing for 90%");
            assertThat(problem.fix()).contains("limits").doesNotContain("heap");
        });
    }

    @Test
    void loopThatGetsAPartOfACoreWasComputingToo() {
        heartbeatAfter(4_000, 1_400);

        assertThat(log.messages()).singleElement().asString().contains("computing for 35%");
    }

    @Test
    void workUntilTheHeartbeatWasDueIsNotTakenForTheCause() {
        for (int i = 0; i < 6; i++) {
            heartbeatAfter(1_500, 500);
        }

        assertThat(reporter.problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.fix()).contains("heap"));
    }

    @Test
    void workBeforeAPauseIsNotTakenForItsCause() {
        for (int i = 0; i < 1_000; i++) {
            heartbeatAfter(10, 10);
        }

        heartbeatAfter(3_000, 0);

        assertThat(log.messages()).singleElement().asString().contains("heap").doesNotContain("computing");
    }

    @Test
    void cpuTimeIsReadTenTimesASecondAtMost() {
        samples = 0;

        for (int i = 0; i < 1_000; i++) {
            heartbeatAfter(1, 1);
        }

        assertThat(samples).isEqualTo(10);
    }

    @Test
    void cpuTimeThatIsNoLongerMeasuredNamesNoCause() {
        cpuMillis = 0;

        heartbeatAfter(3_000, 0);

        assertThat(log.messages()).singleElement().asString().doesNotContain("computing");
    }

    @Test
    void seriesThatHasEndedDoesNotDecideTheCauseOfTheNext() {
        heartbeatAfter(60_000, 60_000);
        for (int i = 0; i < 60; i++) {
            heartbeatAfter(500, 0);
        }

        for (int i = 0; i < 4; i++) {
            heartbeatAfter(2_000, 0);
        }

        assertThat(reporter.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.cause()).contains("4 times").doesNotContain("computing");
            assertThat(problem.fix()).contains("heap");
        });
    }
}
