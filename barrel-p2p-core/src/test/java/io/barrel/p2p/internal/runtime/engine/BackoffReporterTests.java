package io.barrel.p2p.internal.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.LogCapture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BackoffReporterTests {

    private final LogCapture log = new LogCapture("io.barrel.p2p.engine.Backoff");
    private final BackoffReporter reporter = new BackoffReporter(NodeId.of("a@host"));

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void flappingBackoffIsLoggedOnceAMinuteAndAlwaysShownByTheGauge() {
        for (long now = 0; now < 60_000; now += 500) {
            boolean backingOff = now % 4_000 < 2_000;
            reporter.update(backingOff, now);
            assertThat(reporter.isBackingOff()).isEqualTo(backingOff);
        }

        assertThat(log.messages())
                .isEqualTo(log.messages(Level.INFO))
                .satisfiesExactly(
                        line -> assertThat(line).contains("a@host backs off"),
                        line -> assertThat(line).contains("a@host no longer backs off"));
    }

    @Test
    void backoffThatOutlastsTheMinuteIsLoggedThen() {
        reporter.update(true, 0);
        reporter.update(false, 1_000);
        reporter.update(true, 59_999);
        assertThat(log.messages()).hasSize(2);

        reporter.update(true, 60_000);
        reporter.update(true, 600_000);

        assertThat(log.messages()).hasSize(3).last().asString().contains("a@host backs off");
    }
}
