package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.leader.LeaderChanged;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Schedules;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs of applications under virtual time. */
@Tag("long")
class InMemorySchedulesTests {

    private static final Duration DAY = Duration.ofDays(1);

    private final List<Instant> nightly = new ArrayList<>();
    private final List<Duration> late = new ArrayList<>();
    private final List<Duration> reminded = new ArrayList<>();

    private void schedule(InMemoryCluster cluster, TestNode node) {
        Schedules schedules = node.p2p().schedules();
        schedules.schedule("nightly", Recurrence.every(DAY), occurrence -> nightly.add(occurrence.scheduledFor()));
        schedules.schedule(
                "hourly",
                Recurrence.every(Duration.ofHours(1)),
                occurrence -> late.add(Duration.between(
                        occurrence.scheduledFor(), cluster.clock().instant())));
    }

    @Test
    void threeDaysPassQuicklyAndEachJobAndReminderFiresAtItsTime() {
        try (InMemoryCluster cluster = TestCluster.inMemory(2)) {
            Instant start = cluster.clock().instant();
            cluster.nodes().forEach(node -> {
                schedule(cluster, node);
                node.p2p().leaders().campaign("rollup");
                node.p2p()
                        .reminders()
                        .handle(
                                "trial-ends",
                                occurrence -> reminded.add(Duration.between(
                                        occurrence.scheduledFor(),
                                        cluster.clock().instant())));
            });
            cluster.node(0).p2p().reminders().schedule("trial-ends", "ada", Reminder.in(Duration.ofDays(2)));

            cluster.advance(Duration.ofDays(2).minusMinutes(1));
            assertThat(reminded).isEmpty();
            cluster.advance(Duration.ofDays(1).plusMinutes(2));

            assertThat(reminded).hasSize(1).allMatch(by -> by.compareTo(Duration.ofMillis(250)) < 0);
            assertThat(cluster.now()).isEqualTo(Duration.ofDays(3).plusMinutes(1));
            assertThat(nightly)
                    .containsExactly(start.plus(DAY), start.plus(DAY.multipliedBy(2)), start.plus(DAY.multipliedBy(3)));
            assertThat(late).hasSize(72).allMatch(by -> by.compareTo(Duration.ofMillis(250)) < 0);
            assertThat(cluster.node(0).events(LeaderChanged.class)).hasSize(1);
        }
    }

    @Test
    void idleTimeIsSkippedRightAfterAJobWasScheduled() {
        try (InMemoryCluster cluster = TestCluster.inMemory(2)) {
            cluster.nodes().forEach(node -> schedule(cluster, node));
            cluster.advance(Duration.ofHours(4));
            long inFourHours = cluster.memoryNetwork().bytesSent();

            cluster.advance(Duration.ofHours(1));

            assertThat(inFourHours).isLessThan(cluster.memoryNetwork().bytesSent() - inFourHours);
        }
    }

    @Test
    void jobRunsLateIfAllNodesWereDownAtItsTime() {
        try (InMemoryCluster cluster = TestCluster.inMemory(2)) {
            Instant start = cluster.clock().instant();
            cluster.nodes().forEach(node -> schedule(cluster, node));
            cluster.advance(Duration.ofHours(23));
            cluster.nodes().forEach(cluster::crash);
            cluster.advance(Duration.ofHours(2));
            cluster.nodes().forEach(cluster::restart);
            cluster.advance(Duration.ofMinutes(5));
            assertThat(nightly).containsExactly(start.plus(DAY));
        }
    }

    @Test
    void jobOfANodeThatCrashesFailsOver() {
        try (InMemoryCluster cluster = TestCluster.inMemory(3)) {
            cluster.nodes().forEach(node -> schedule(cluster, node));
            cluster.advanceUntil(() -> !late.isEmpty(), Duration.ofHours(2));
            JobStatus status = cluster.node(0).p2p().schedules().jobs().get(0);
            assertThat(status.name()).isEqualTo("hourly");
            cluster.advance(Duration.ofSeconds(1));
            JobRun last =
                    cluster.node(0).p2p().schedules().jobs().get(0).lastRun().orElseThrow();
            cluster.crash(cluster.nodes().stream()
                    .filter(node -> node.name().equals(last.node()))
                    .findFirst()
                    .orElseThrow());

            cluster.advanceUntil(() -> nightly.size() == 2, Duration.ofDays(3));

            assertThat(late).hasSizeBetween(47, 48);
        }
    }
}
