package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.test.BlockingJobNodes.Run;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Nodes define one cron job in different zones. A day lasts 100 s here, and times are seconds since the first run. */
class JobZoneTests {

    private static final long DAY_MILLIS = 100_000;

    @AutoClose
    private final BlockingJobNodes nodes = new BlockingJobNodes(3);

    private record Daily(ZoneOffset zone) implements Recurrence {

        @Override
        public String text() {
            return "cron:daily " + zone.getId();
        }

        @Override
        public Instant after(Instant time) {
            long local = time.toEpochMilli() + zone.getTotalSeconds() * 1_000L;
            return time.plusMillis(DAY_MILLIS - local % DAY_MILLIS);
        }
    }

    JobZoneTests() {
        have(0, 0);
        nodes.until(() -> !nodes.runs.isEmpty());
    }

    private void have(int node, int offsetSeconds) {
        nodes.at(node).jobs.readRecurrencesWith(text -> new Daily(ZoneOffset.of(text.split(" ", 2)[1])));
        nodes.at(node)
                .jobs
                .schedule("job", new Daily(ZoneOffset.ofTotalSeconds(offsetSeconds)), nodes.recorded(node, run -> {}));
    }

    private long time(Run run) {
        return (run.tick() - nodes.runs.get(0).tick()) / 1_000;
    }

    private void assertRunsAt(Long... times) {
        nodes.advance(250 - (nodes.wall(2) - nodes.runs.get(0).tick()) / 1_000);
        assertThat(nodes.runs).map(this::time).containsExactly(times);
    }

    @Test
    void tickThatHasRunDoesNotRunAgainFurtherWest() {
        nodes.advance(5);
        have(1, -20);

        assertRunsAt(0L, 120L, 220L);
    }

    @Test
    void tickThatHasPassedFurtherEastStillRuns() {
        nodes.advance(90);
        have(1, 20);

        assertRunsAt(0L, 100L, 180L);
    }

    @Test
    void tickThatWasMissedRunsOnlyOnceFurtherWest() {
        nodes.advance(90);
        nodes.stop(0);
        nodes.advance(15);
        have(1, -20);

        assertRunsAt(0L, 100L, 220L);
    }

    @Test
    void changeBetweenTwoDaysAppliesToTheNext() {
        nodes.advance(50);
        have(1, 20);

        assertRunsAt(0L, 80L, 180L);
    }

    @Test
    void secondChangeCountsFromTheZoneOfTheLastRun() {
        nodes.advance(5);
        have(1, -20);
        nodes.advance(8);
        have(2, -30);

        assertRunsAt(0L, 130L, 230L);
    }

    @Test
    void rollbackReturnsToTheFormerTimes() {
        nodes.advance(5);
        have(1, -20);
        nodes.advance(5);
        nodes.stop(1);

        assertRunsAt(0L, 100L, 200L);
    }

    @Test
    void otherExpressionDoesNotWaitForATickOfTheFormerZone() {
        nodes.advance(85);
        have(1, 20);
        nodes.advance(2);
        nodes.at(2).jobs.schedule("job", Recurrence.every(Duration.ofSeconds(2)), nodes.recorded(2, run -> {}));
        nodes.advance(5);

        assertThat(nodes.lastRun().node).isEqualTo(2);
    }
}
