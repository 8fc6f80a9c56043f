package io.barrel.p2p.internal.base.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.clock.ClockSkewReport.Subject;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClockSkewReporterTests {

    private static final NodeId A = NodeId.of("a@h");
    private static final NodeId B = NodeId.of("b@h");
    private static final ClockComparison AGREED = new ClockComparison(true, 0, Map.of(), List.of(A, B));
    private static final ClockComparison B_DIFFERS = new ClockComparison(true, 0, Map.of(B, 3_600_000L), List.of(A));
    private static final ClockComparison ONE_OF_TWO = new ClockComparison(false, 0, Map.of(A, -3_600_000L), List.of());
    private static final ClockComparison LOCAL_DIFFERS = new ClockComparison(true, 3_600_000, Map.of(), List.of(A, B));

    private final ClockSkewReporter reporter = new ClockSkewReporter();
    private final List<Long> times = new ArrayList<>();
    private long now;

    /** What is reported within that time, polled each second. */
    private List<ClockSkewReport> during(long seconds, ClockComparison verdict) {
        List<ClockSkewReport> reports = new ArrayList<>();
        for (int i = 0; i < seconds; i++) {
            now += 1_000;
            ClockSkewReport report = reporter.next(verdict, now);
            if (!report.equals(ClockSkewReport.NONE)) {
                reports.add(report);
                times.add(now);
            }
        }
        return reports;
    }

    @Test
    void reportIntervalsGrow() {
        during(4 * 3_600, B_DIFFERS);

        assertThat(times.get(0)).isBetween(ClockSkewReporter.SETTLE_MILLIS, ClockSkewReporter.SETTLE_MILLIS + 2_000);
        List<Long> pauses = new ArrayList<>();
        for (int i = 1; i < times.size(); i++) {
            pauses.add(times.get(i) - times.get(i - 1));
        }
        assertThat(pauses)
                .startsWith(60_000L, 120_000L, 240_000L)
                .isSorted()
                .last()
                .isEqualTo(3_600_000L);
    }

    @Test
    void clocksThatAgreeOrDifferBrieflyAreNotReported() {
        assertThat(during(60, AGREED)).isEmpty();
        assertThat(during(2, B_DIFFERS)).isEmpty();
        assertThat(during(60, AGREED)).isEmpty();
        assertThat(reporter.isSilent()).isTrue();
    }

    @Test
    void wrongClockIsReportedAsSoonAsItIsKnown() {
        assertThat(during(10, ONE_OF_TWO)).extracting(ClockSkewReport::subject).containsExactly(Subject.UNDECIDED);
        assertThat(during(20, LOCAL_DIFFERS))
                .extracting(ClockSkewReport::subject)
                .containsExactly(Subject.SELF);
    }

    @Test
    void recoveryIsReportedOnce() {
        during(10, B_DIFFERS);
        assertThat(during(1, AGREED)).singleElement().satisfies(report -> {
            assertThat(report.recovered()).isTrue();
            assertThat(report.nodes()).containsExactly(B);
        });
        assertThat(during(60, AGREED)).isEmpty();
    }

    @Test
    void flappingClockIsReportedSeldom() {
        for (int i = 0; i < 60; i++) {
            during(5, B_DIFFERS);
            during(5, AGREED);
        }
        assertThat(times).hasSizeLessThan(25);
    }

    @Test
    void silentNodeIsForgotten() {
        during(10, B_DIFFERS);
        ClockComparison withoutB = new ClockComparison(true, 0, Map.of(), List.of(A));
        assertThat(during(PeerClocks.READING_TTL_MILLIS / 1_000, withoutB)).isEmpty();
        assertThat(reporter.isSilent()).isTrue();
    }
}
