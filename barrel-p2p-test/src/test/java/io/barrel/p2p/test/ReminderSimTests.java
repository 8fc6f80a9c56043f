package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.all;
import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static io.barrel.p2p.test.NodeSelector.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.test.ReminderWorkload.Run;
import io.barrel.testsupport.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which node handles a reminder when, on full nodes in the simulator. */
@Tag("long")
class ReminderSimTests {

    private static final int NODES = 5;

    private final SimCluster cluster = SimCluster.of(NODES)
            .seed(28)
            .fullStack(SimSettings.DEFAULT)
            .joinedThrough(first())
            .settle(Duration.ofMinutes(1));
    private final ReminderWorkload watch = new ReminderWorkload(cluster, Duration.ofMillis(200));

    private void handleAll() {
        for (int node = 0; node < NODES; node++) {
            watch.handle(node);
        }
        cluster.settle(Duration.ofSeconds(10));
    }

    private void schedule(int count, Duration within) {
        for (int i = 0; i < count; i++) {
            watch.schedule(
                    i % NODES, "r" + i, Reminder.in(within.multipliedBy(i + 1).dividedBy(count)));
        }
    }

    private <T> T await(CompletionStage<T> answer) {
        cluster.settle(Duration.ofSeconds(1));
        return answer.toCompletableFuture().join();
    }

    @Test
    void eachReminderFiresOnceAndInTimeInAStableCluster() {
        handleAll();
        schedule(500, Duration.ofMinutes(1));
        cluster.settle(Duration.ofMinutes(2));
        assertThat(watch.acknowledged()).hasSize(500);
        assertThat(watch.runs()).hasSize(500).allSatisfy(run -> {
            long due = run.occurrence.scheduledFor().toEpochMilli();
            assertThat(cluster.protocols().wallMillis(run.node) - cluster.now() + run.begun - due)
                    .isBetween(0L, 250L);
        });
        assertThat(watch.duplicates()).isEmpty();
        assertThat(watch.missing()).isEmpty();
        assertThat(watch.runs()).extracting(run -> run.node).contains(0, 1, 2, 3, 4);
    }

    @Test
    void eachNodeKnowsTheLastRunsOfATopicAlsoOneThatHasJustStarted() {
        handleAll();
        schedule(30, Duration.ofSeconds(30));
        cluster.settle(Duration.ofMinutes(1));
        cluster.crash(node(0)).settle(Duration.ofSeconds(2));
        cluster.start(node(0));
        watch.start(0);
        cluster.settle(Duration.ofSeconds(30));
        for (int node = 0; node < NODES; node++) {
            assertThat(watch.client(node).status(ReminderWorkload.TOPIC).lastRuns())
                    .extracting(JobRun::job)
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.range(10, 30).mapToObj(i -> "r" + i).toList());
        }
    }

    @Test
    void noneIsLostThoughTheNodeThatHandlesThemIsKilledEachTime() {
        handleAll();
        schedule(300, Duration.ofMinutes(2));
        for (int i = 0; i < 20; i++) {
            cluster.settle(Duration.ofSeconds(5));
            int victim = watch.runs().get(watch.runs().size() - 1).node;
            cluster.crash(node(victim)).settle(Duration.ofSeconds(2));
            cluster.start(node(victim));
            watch.handle(victim);
        }
        cluster.settle(Duration.ofMinutes(2));
        assertThat(watch.acknowledged()).hasSizeGreaterThan(290);
        assertThat(watch.missing()).isEmpty();
        assertThat(watch.duplicates().values())
                .allSatisfy(all -> assertThat(all)
                        .filteredOn(run -> run.ended != Long.MAX_VALUE)
                        .hasSize(1));
    }

    @Test
    void cancelledReminderDoesNotFireThoughItsNextTimeIsWrittenAtTheSameMoment() {
        handleAll();
        for (int i = 0; i < 50; i++) {
            watch.schedule(i % NODES, "r" + i, Reminder.every(Duration.ofSeconds(10)));
        }
        cluster.settle(Duration.ofSeconds(20));
        long toTick = 10_000 - cluster.protocols().wallMillis(0) % 10_000;
        // From before the handlers begin to after the next time was written.
        cluster.settle(Duration.ofMillis(toTick + 9_700));
        for (int i = 0; i < 50; i++) {
            watch.client(i % NODES).cancel(ReminderWorkload.TOPIC, "r" + i);
            cluster.settle(Duration.ofMillis(20));
        }
        cluster.settle(Duration.ofSeconds(2));
        long cancelled = cluster.now();
        cluster.settle(Duration.ofMinutes(1));
        assertThat(watch.runsSince(cancelled)).isEmpty();
        for (int node = 0; node < NODES; node++) {
            assertThat(watch.client(node).list(ReminderWorkload.TOPIC)).isEmpty();
        }
    }

    @Test
    void cancelReportsItsOutcome() {
        handleAll();
        watch.schedule(1, "later", Reminder.in(Duration.ofHours(1)));
        watch.schedule(1, "now", Reminder.in(Duration.ZERO));
        cluster.settle(Duration.ofMillis(100));
        CompletionStage<Cancelled> running = watch.client(2).cancel(ReminderWorkload.TOPIC, "now");
        assertThat(await(running)).isEqualTo(Cancelled.RUNNING);
        assertThat(await(watch.client(2).cancel(ReminderWorkload.TOPIC, "later")))
                .isEqualTo(Cancelled.WAITING);
        assertThat(await(watch.client(2).cancel(ReminderWorkload.TOPIC, "later")))
                .isEqualTo(Cancelled.NOT_FOUND);
        assertThat(await(watch.client(2).cancel(ReminderWorkload.TOPIC, "never")))
                .isEqualTo(Cancelled.NOT_FOUND);
    }

    @Test
    void reminderFiredEarlyDoesNotFireAgain() {
        handleAll();
        watch.schedule(1, "early", Reminder.in(Duration.ofHours(1)));
        cluster.settle(Duration.ofSeconds(1));
        assertThat(await(watch.client(2).fireNow(ReminderWorkload.TOPIC, "early")))
                .isTrue();
        assertThat(watch.runs()).hasSize(1);
        cluster.settle(Duration.ofHours(2));
        assertThat(watch.runs()).hasSize(1);
    }

    @Test
    void onlyNodesWithAHandlerGetThem() {
        for (int node = 0; node < NODES; node++) {
            watch.start(node);
        }
        schedule(20, Duration.ofSeconds(10));
        cluster.settle(Duration.ofMinutes(1));
        assertThat(watch.runs()).isEmpty();
        assertThat(watch.client(4).list(ReminderWorkload.TOPIC)).hasSize(20);
        watch.handle(3);
        cluster.settle(Duration.ofSeconds(30));
        assertThat(watch.missing()).isEmpty();
        assertThat(watch.runs()).hasSize(20).allMatch(run -> run.node == 3);
    }

    @Test
    void everyNodeReportsEachTimeATopicBecomesUnattended() {
        for (int node = 0; node < NODES; node++) {
            watch.start(node);
        }
        schedule(3, Duration.ofHours(10));
        cluster.settle(Duration.ofMinutes(5));
        assertThat(watch.unattended()).containsExactlyInAnyOrder(0, 1, 2, 3, 4);
        watch.handle(3);
        cluster.settle(Duration.ofMinutes(5));
        assertThat(watch.unattended()).hasSize(NODES);
        watch.close(3);
        cluster.settle(Duration.ofMinutes(5));
        assertThat(watch.unattended()).hasSize(2 * NODES);
    }

    @Test
    void closedHandlerGetsNoReminders() {
        handleAll();
        schedule(100, Duration.ofSeconds(30));
        cluster.settle(Duration.ofSeconds(15));
        watch.close(2);
        cluster.settle(Duration.ofSeconds(1));
        long closed = cluster.now();
        cluster.settle(Duration.ofMinutes(1));
        assertThat(watch.runsSince(closed)).isNotEmpty().noneMatch(run -> run.node == 2);
        assertThat(watch.missing()).isEmpty();
        assertThat(watch.duplicates()).isEmpty();
    }

    @Test
    void firstNodeUpDoesNotTakeAllThatWereDueMeanwhile() {
        handleAll();
        schedule(600, Duration.ofMinutes(5));
        cluster.settle(Duration.ofSeconds(1)).crash(all()).settle(Duration.ofMinutes(10));
        assertThat(watch.acknowledged()).hasSize(600);
        int before = watch.runs().size();
        long restarted = cluster.now();
        for (int node = 0; node < NODES; node++) {
            cluster.start(node(node)).settle(Duration.ofMillis(10));
            watch.handle(node);
            cluster.settle(Duration.ofSeconds(2));
        }
        cluster.settle(Duration.ofMinutes(2));
        List<Run> runs = watch.runsSince(restarted);
        assertThat(watch.missing()).isEmpty();
        assertThat(watch.duplicates()).isEmpty();
        assertThat(runs).hasSize(600 - before).allMatch(run -> run.begun >= restarted + 10_000);
        for (int node = 0; node < NODES; node++) {
            int on = node;
            assertThat(runs).filteredOn(run -> run.node == on).hasSizeBetween(60, 240);
        }
    }

    @Test
    void reminderThatKillsItsNodesFailsAndIsKeptUntilRetried() {
        handleAll();
        watch.schedule(0, "poison", Reminder.in(Duration.ofSeconds(1)));
        for (int i = 0; i < 3; i++) {
            while (watch.runs().size() == i) {
                cluster.settle(Duration.ofMillis(50));
            }
            // An attempt counts only if its start has reached another node.
            cluster.settle(Duration.ofMillis(100));
            cluster.crash(node(watch.runs().get(i).node));
        }
        cluster.settle(Duration.ofHours(1));
        assertThat(watch.runs()).hasSize(3);
        int up = cluster.up().get(0);
        assertThat(watch.client(up).find(ReminderWorkload.TOPIC, "poison")).hasValueSatisfying(status -> {
            assertThat(status.isFailed()).isTrue();
            assertThat(status.next()).isEmpty();
            assertThat(status.lastFailure().flatMap(run -> run.error()))
                    .hasValueSatisfying(error -> assertThat(error).contains("3 times"));
        });
        assertThat(await(watch.client(up).fireNow(ReminderWorkload.TOPIC, "poison")))
                .isTrue();
        cluster.settle(Duration.ofSeconds(10));
        assertThat(watch.runs()).hasSize(4);
        assertThat(watch.runs().get(3).occurrence.id())
                .isEqualTo(watch.runs().get(0).occurrence.id());
        assertThat(watch.client(up).find(ReminderWorkload.TOPIC, "poison"))
                .hasValueSatisfying(status -> assertThat(status.isFailed()).isFalse());
        cluster.settle(Duration.ofMinutes(15));
        assertThat(watch.client(up).find(ReminderWorkload.TOPIC, "poison")).isEmpty();
    }

    @Test
    @Tag("extended")
    void nodeThatWasAwayDoesNotResurrectFinishedReminders() {
        handleAll();
        schedule(50, Duration.ofMinutes(10));
        watch.schedule(0, "cancelled", Reminder.in(Duration.ofDays(2)));
        watch.schedule(0, "kept", Reminder.in(Duration.ofDays(4)));
        cluster.settle(Duration.ofMinutes(2)).crash(node(4)).settle(Duration.ofSeconds(10));
        watch.client(1).cancel(ReminderWorkload.TOPIC, "cancelled");
        cluster.settle(Duration.ofHours(30));
        assertThat(watch.client(1).list(ReminderWorkload.TOPIC))
                .extracting(ReminderStatus::name)
                .containsExactly("kept");
        long back = cluster.now();
        cluster.start(node(4));
        watch.handle(4);
        cluster.settle(Duration.ofMinutes(5));
        assertThat(watch.runsSince(back)).isEmpty();
        for (int node = 0; node < NODES; node++) {
            assertThat(watch.client(node).list(ReminderWorkload.TOPIC))
                    .extracting(ReminderStatus::name)
                    .containsExactly("kept");
        }
    }

    @Test
    void clockStepLosesNoneAndCausesNoBurst() {
        handleAll();
        schedule(60, Duration.ofMinutes(60));
        for (Duration ahead : List.of(Duration.ofSeconds(50), Duration.ZERO, Duration.ofHours(-5), Duration.ZERO)) {
            for (int node = 0; node < 2; node++) {
                cluster.protocols().clock(node, ahead);
            }
            long set = cluster.now();
            cluster.settle(Duration.ofMinutes(5));
            assertThat(watch.runsSince(set)).as("clock %s ahead", ahead).hasSizeBetween(2, 7);
        }
        cluster.settle(Duration.ofMinutes(45));
        assertThat(watch.missing()).isEmpty();
    }

    @Test
    void reminderScheduledWhileTheClockWasFarAheadFiresAfterItsCorrection() {
        handleAll();
        cluster.protocols().clock(3, Duration.ofHours(5));
        cluster.settle(Duration.ofMinutes(2));
        watch.schedule(3, "early", Reminder.in(Duration.ofMinutes(10)));
        cluster.settle(Duration.ofMinutes(2)).protocols().clock(3, Duration.ZERO);
        cluster.settle(Duration.ofMinutes(5));
        assertThat(watch.client(0).find(ReminderWorkload.TOPIC, "early")).isPresent();
        cluster.settle(Duration.ofHours(6));
        assertThat(watch.acknowledged()).containsExactly("early");
        assertThat(watch.missing()).isEmpty();
        assertThat(watch.runs()).hasSize(1);
    }

    @Test
    void reminderFiresOnANodeThatCanParseItsRecurrence() {
        record Tides() implements Recurrence {

            @Override
            public String text() {
                return "tides:high";
            }

            @Override
            public @Nullable Instant after(Instant time) {
                return Recurrence.every(Duration.ofMinutes(1)).after(time);
            }
        }
        handleAll();
        watch.client(4).recurrences("tides", text -> new Tides());
        for (int i = 0; i < 10; i++) {
            watch.schedule(4, "r" + i, Reminder.every(new Tides()));
        }
        cluster.settle(Duration.ofMinutes(5));
        assertThat(watch.missing()).isEmpty();
        assertThat(watch.runs()).hasSizeBetween(30, 50).allMatch(run -> run.node == 4);
    }

    @Test
    void halvesGetEachOnceAndNoneAgainAfterHealing() {
        handleAll();
        schedule(100, Duration.ofMinutes(2));
        cluster.settle(Duration.ofSeconds(10)).partition(range(0, 2)).settle(Duration.ofMinutes(3));
        assertThat(watch.duplicates().values()).hasSizeGreaterThan(50).allMatch(runs -> runs.size() == 2);
        cluster.heal();
        long healed = cluster.now();
        cluster.settle(Duration.ofMinutes(2));
        assertThat(watch.runsSince(healed)).isEmpty();
    }

    @Test
    @Tag("seeds")
    void noneIsLostWhateverHappensToNodesAndNetwork() {
        LongStream.range(0, Seeds.count(5)).forEach(ReminderScenario::play);
    }
}
