package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.test.BlockingJobNodes.Run;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs that take too long, with and without a timeout. */
class HangingRunTests {

    private static final Duration FIVE_SECONDS = Duration.ofSeconds(5);

    @AutoClose
    private final BlockingJobNodes nodes = new BlockingJobNodes(2);

    private boolean hangs = true;

    /** Both nodes have a job or a reminder of every 2 s. Returns its first run. */
    private Run begin(boolean asJob, JobOptions options, Job job) {
        Duration period = Duration.ofSeconds(2);
        for (int node = 0; node < 2; node++) {
            if (asJob) {
                nodes.at(node).jobs.schedule("job", Recurrence.every(period), options, nodes.recorded(node, job));
            } else {
                nodes.at(node).reminders.handle("topic", nodes.recorded(node, job));
            }
        }
        if (!asJob) {
            nodes.advance(10);
            Reminder reminder = Reminder.every(period);
            Duration timeout = options.timeout();
            nodes.await(nodes.at(0)
                    .reminders
                    .schedule("topic", "r", timeout == null ? reminder : reminder.timeout(timeout)));
        }
        nodes.until(() -> !nodes.runs.isEmpty());
        return nodes.lastRun();
    }

    private double overrunning(boolean asJob, int node) {
        return nodes.at(node).gauge(asJob ? "schedule.overrunning" : "reminder.overrunning");
    }

    private String lastFailure(boolean asJob) {
        return (asJob
                        ? nodes.at(0).job().lastFailure()
                        : nodes.at(0).reminders.list("topic").get(0).lastFailure())
                .flatMap(JobRun::error)
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void runThatOutlastsItsNextTicksIsShownUntilItEnds(boolean asJob) {
        Run run = begin(asJob, JobOptions.DEFAULT, occurrence -> nodes.blockWhile(() -> hangs));
        nodes.advance(3);
        assertThat(overrunning(asJob, run.node)).isZero();
        nodes.advance(30);

        assertThat(overrunning(asJob, run.node)).isOne();
        if (asJob) {
            assertThat(nodes.at(1 - run.node).gauge("schedule.jobs", "state", "overrunning"))
                    .isOne();
            assertThat(nodes.at(1 - run.node).gauge("schedule.jobs", "state", "ok"))
                    .isZero();
        } else {
            assertThat(nodes.at(1 - run.node).reminders.status("topic").overrunning())
                    .isOne();
        }
        assertThat(nodes.runs).containsExactly(run);

        hangs = false;
        nodes.advance(1);
        assertThat(overrunning(asJob, run.node)).isZero();
        assertThat(nodes.runs.get(1).occurrence.missed()).isGreaterThan(10);
    }

    @Test
    void oneShotReminderThatHangsIsShownEvenAfterItsCancellation() {
        nodes.at(0).reminders.handle("topic", occurrence -> nodes.blockWhile(() -> true));
        nodes.await(nodes.at(0).reminders.schedule("topic", "r", Reminder.in(Duration.ZERO)));
        nodes.advance(55);
        assertThat(overrunning(false, 0)).isZero();
        nodes.advance(10);
        assertThat(nodes.at(1).reminders.list("topic").get(0).isOverrunning()).isTrue();

        nodes.await(nodes.at(1).reminders.cancel("topic", "r"));
        nodes.advance(1);
        assertThat(overrunning(false, 0)).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void timeoutFailsTheAttemptEvenIfTheRunReturns(boolean asJob) {
        Run run = begin(
                asJob,
                JobOptions.builder().timeout(FIVE_SECONDS).build(),
                occurrence -> nodes.blockWhile(() ->
                        occurrence.attempt() == 1 && !Thread.currentThread().isInterrupted()));
        nodes.advance(7);

        assertThat(run.ended - run.begun).isBetween(4_900L, 5_200L);
        assertThat(lastFailure(asJob)).isEqualTo("it exceeded its timeout of PT5S");
        Run again = nodes.runs.get(1);
        assertThat(again.occurrence.id()).isEqualTo(run.occurrence.id());
        assertThat(again.node).isNotEqualTo(run.node);
    }

    @Test
    void timeoutOfAHandlerAppliesToRemindersWithoutTheirOwn() {
        nodes.at(0)
                .reminders
                .handle("topic", FIVE_SECONDS, nodes.recorded(0, occurrence -> nodes.work(Duration.ofSeconds(8))));
        Reminder once = Reminder.in(Duration.ZERO).attempts(1);
        nodes.await(nodes.at(1).reminders.schedule("topic", "patient", once.timeout(Duration.ofSeconds(9))));
        nodes.await(nodes.at(1).reminders.schedule("topic", "plain", once));
        nodes.advance(15);

        assertThat(nodes.at(1).reminders.list("topic"))
                .extracting(reminder -> reminder.isFailed())
                .containsExactly(false, true);
        assertThat(nodes.runs).hasSize(2).allMatch(run -> run.ended != 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void runThatIgnoresItsInterruptIsShownAndTheOtherNodeContinues(boolean asJob) {
        Run run = begin(asJob, JobOptions.builder().timeout(FIVE_SECONDS).build(), occurrence -> {
            if (nodes.runs.size() == 1) {
                nodes.blockWhile(() -> hangs);
            }
        });
        nodes.advance(14);
        assertThat(nodes.runs).containsExactly(run);
        nodes.advance(26);

        assertThat(lastFailure(asJob)).contains("timeout", "ignores its interrupt");
        assertThat(overrunning(asJob, run.node)).isOne();
        List<Run> later = nodes.runs.subList(1, nodes.runs.size());
        assertThat(later).hasSizeGreaterThan(11).allMatch(other -> other.node != run.node);
        assertThat(later).extracting(Run::tick).doesNotHaveDuplicates();

        hangs = false;
        nodes.advance(5);
        assertThat(overrunning(asJob, run.node)).isZero();
        assertThat(nodes.lastRun().node).isEqualTo(run.node);
    }

    @Test
    void loneNodeWaitsForARunThatIgnoresItsInterrupt() {
        nodes.cluster.crash(node(1));
        nodes.at(0)
                .jobs
                .schedule(
                        "job",
                        Recurrence.every(FIVE_SECONDS),
                        JobOptions.builder().timeout(FIVE_SECONDS).build(),
                        nodes.recorded(0, occurrence -> nodes.blockWhile(() -> hangs)));
        nodes.advance(70);
        assertThat(nodes.runs).hasSize(1);
        assertThat(nodes.at(0).job().isOverrunning()).isTrue();

        hangs = false;
        nodes.advance(1);
        assertThat(nodes.runs.get(1).occurrence.attempt()).isEqualTo(2);
        assertThat(nodes.at(0).job().isOverrunning()).isFalse();
    }

    @Test
    void nodesWithDifferentTimeoutsShareAJob() {
        Recurrence recurrence = Recurrence.every(FIVE_SECONDS);
        nodes.at(0).jobs.schedule("job", recurrence, occurrence -> {});
        nodes.advance(5);
        nodes.at(1)
                .jobs
                .schedule(
                        "job",
                        recurrence,
                        JobOptions.builder()
                                .timeout(FIVE_SECONDS)
                                .initialDelay(FIVE_SECONDS)
                                .build(),
                        occurrence -> {});
        nodes.advance(15);

        assertThat(nodes.at(0).job().nodes()).hasSize(2);
    }
}
