package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.all;
import static io.barrel.p2p.test.NodeSelector.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.JobOperationException;
import io.barrel.p2p.schedule.JobOperationException.Reason;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.test.BlockingJobNodes.Run;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What operators can do with a job, from any node. */
class JobOperationTests {

    private static final int OPERATOR = 2;
    private static final JobOptions ALL =
            JobOptions.builder().missed(Missed.ALL).build();

    private static final JobOptions DELAYED =
            JobOptions.builder().initialDelay(Duration.ofSeconds(20)).build();

    @AutoClose
    private final BlockingJobNodes nodes = new BlockingJobNodes(3);

    private void have(long seconds, Job job) {
        for (int node = 0; node < OPERATOR; node++) {
            nodes.at(node)
                    .jobs
                    .schedule("job", Recurrence.every(Duration.ofSeconds(seconds)), ALL, nodes.recorded(node, job));
        }
        nodes.advance(5);
    }

    private void assertRefused(CompletionStage<Void> operation, Reason reason) {
        assertThatThrownBy(() -> nodes.await(operation))
                .cause()
                .isInstanceOfSatisfying(
                        JobOperationException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    @Test
    void jobRunsNowAndAtItsNextTick() {
        have(60, occurrence -> nodes.work(Duration.ofSeconds(2)));
        long tick = nodes.at(OPERATOR).job().next().orElseThrow().toEpochMilli();

        nodes.await(nodes.at(OPERATOR).jobs.runNow("job"));
        nodes.advance(1);
        assertRefused(nodes.at(OPERATOR).jobs.runNow("job"), Reason.RUNNING);
        nodes.until(() -> nodes.wall(0) > tick - 500);
        nodes.await(nodes.at(OPERATOR).jobs.runNow("job"));
        nodes.advance(5);

        assertThat(nodes.runs).hasSize(2);
        assertThat(nodes.lastRun().tick()).isEqualTo(tick);
    }

    @Test
    void pauseOutlastsARestartOfAllNodesAndNothingIsCaughtUp() {
        have(2, occurrence -> {});
        nodes.await(nodes.at(OPERATOR).jobs.pause("job"));
        nodes.advance(2);
        nodes.runs.clear();
        nodes.cluster.crash(all()).start(all());
        nodes.advance(1);
        have(2, occurrence -> {});
        nodes.advance(30);

        assertThat(nodes.runs).isEmpty();
        assertThat(nodes.at(0).job().next()).isEmpty();
        assertThat(nodes.at(0).gauge("schedule.jobs", "state", "paused")).isOne();

        nodes.await(nodes.at(OPERATOR).jobs.runNow("job"));
        nodes.advance(10);
        assertThat(nodes.runs).hasSize(1);

        long resumed = nodes.wall(OPERATOR);
        nodes.runs.clear();
        nodes.await(nodes.at(OPERATOR).jobs.resume("job"));
        nodes.advance(10);
        assertThat(nodes.runs).hasSize(5).allMatch(run -> run.tick() > resumed);
        assertThat(nodes.at(0).job().missed()).isZero();
    }

    @Test
    void pausedJobThatFailsGetsOneAttemptForEachRequest() {
        have(60, occurrence -> {
            throw new IllegalStateException("still broken");
        });
        nodes.await(nodes.at(OPERATOR).jobs.pause("job"));
        nodes.advance(1);
        nodes.runs.clear();

        for (int requests = 1; requests <= 2; requests++) {
            nodes.await(nodes.at(OPERATOR).jobs.runNow("job"));
            nodes.advance(30);
            assertThat(nodes.runs).hasSize(requests);
            assertThat(nodes.at(OPERATOR).job().next()).isEmpty();
        }

        long tick = nodes.lastRun().tick();
        nodes.await(nodes.at(OPERATOR).jobs.resume("job"));
        nodes.advance(1);
        assertThat(nodes.runs).extracting(Run::tick).containsExactly(tick, tick, tick);
    }

    @Test
    void pauseOutlastsANewDefinition() {
        have(2, occurrence -> {});
        nodes.await(nodes.at(0).jobs.pause("job"));
        nodes.advance(1);
        nodes.runs.clear();
        nodes.at(OPERATOR)
                .jobs
                .schedule("job", Recurrence.every(Duration.ofSeconds(1)), nodes.recorded(OPERATOR, occurrence -> {}));
        nodes.advance(10);

        assertThat(nodes.at(0).job().recurrence()).isEqualTo("every:PT1S");
        assertThat(nodes.runs).isEmpty();
    }

    @Test
    void interruptedRunFailsAndItsNextAttemptWaitsForTheEndOfAPause() {
        have(2, occurrence -> nodes.work(Duration.ofHours(1)));
        Run run = nodes.lastRun();

        nodes.await(nodes.at(OPERATOR).jobs.pause("job"));
        nodes.advance(1);
        assertThat(run.ended).isZero();
        nodes.await(nodes.at(OPERATOR).jobs.interrupt("job"));
        nodes.advance(20);

        assertThat(nodes.at(OPERATOR).job().lastRun().flatMap(JobRun::error))
                .hasValue("it was interrupted by an operator");
        assertThat(nodes.runs).containsExactly(run);
        assertRefused(nodes.at(OPERATOR).jobs.interrupt("job"), Reason.NOT_RUNNING);

        nodes.await(nodes.at(OPERATOR).jobs.resume("job"));
        nodes.advance(20);
        assertThat(nodes.runs).extracting(Run::tick).containsExactly(run.tick(), run.tick());
        assertThat(nodes.lastRun().ended).isZero();
    }

    @Test
    void handlerOfAReminderIsInterruptedAndRunsAgainElsewhere() {
        for (int node = 0; node < OPERATOR; node++) {
            nodes.at(node)
                    .reminders
                    .handle("topic", nodes.recorded(node, occurrence -> nodes.work(Duration.ofHours(1))));
        }
        nodes.await(nodes.at(0).reminders.schedule("topic", "r", Reminder.in(Duration.ofSeconds(8))));
        nodes.advance(10);

        nodes.await(nodes.at(OPERATOR).reminders.interrupt("topic", "r"));
        nodes.advance(2);

        assertThat(nodes.runs).extracting(run -> run.node).containsExactlyInAnyOrder(0, 1);
        assertRefused(nodes.at(OPERATOR).reminders.interrupt("topic", "other"), Reason.NOT_RUNNING);
    }

    @Test
    void commandsThatCrossTheRunsRepeatNoTick() {
        have(1, occurrence -> {});
        for (int offset = -12; offset <= 16; offset++) {
            nodes.advance(1);
            nodes.cluster.settle(Duration.ofMillis(2_000 - nodes.wall(0) % 1_000 + offset));
            nodes.await(nodes.at(OPERATOR).jobs.pause("job"));
            nodes.await(nodes.at(OPERATOR).jobs.resume("job"));
        }

        assertThat(nodes.runs).extracting(Run::tick).hasSizeGreaterThan(50).doesNotHaveDuplicates();
    }

    @Test
    void operationsThatCannotTakeEffectAreRefused() {
        assertRefused(nodes.at(OPERATOR).jobs.pause("job"), Reason.UNKNOWN_JOB);
        have(60, occurrence -> {});
        nodes.stop(0);
        nodes.stop(1);
        assertRefused(nodes.at(OPERATOR).jobs.runNow("job"), Reason.NO_NODE);
        nodes.cluster.contactsAre(node(OPERATOR)).partition(node(0));
        assertRefused(nodes.start(0).jobs.pause("job"), Reason.NOT_SYNCHRONIZED);
    }

    @Test
    void jobIsKnownBeforeItsFirstElection() {
        nodes.at(0).jobs.schedule("job", Recurrence.every(Duration.ofSeconds(2)), DELAYED, occurrence -> {});

        assertThat(nodes.at(0).jobs.jobs()).extracting(JobStatus::name).containsExactly("job");
        assertRefused(nodes.at(0).jobs.delete("job"), Reason.DECLARED);
        assertRefused(nodes.at(0).jobs.interrupt("job"), Reason.NOT_RUNNING);
        nodes.await(nodes.at(0).jobs.resume("job"));
    }

    @Test
    void runThatIsRequestedBeforeTheFirstElectionFollowsIt() {
        nodes.at(0).jobs.schedule("job", Recurrence.every(Duration.ofDays(1)), DELAYED, nodes.recorded(0, run -> {}));

        nodes.await(nodes.at(0).jobs.runNow("job"));
        nodes.advance(60);

        assertThat(nodes.runs).hasSize(1);
        assertThat(nodes.at(OPERATOR).job().next()).isPresent();
    }

    @Test
    void operationsOfAStartingNodeApplyInOrderBeforeItsFirstRun() {
        nodes.stop(1);
        Schedules jobs = nodes.start(1).jobs;
        jobs.schedule("job", Recurrence.fixedDelay(Duration.ofSeconds(2)), nodes.recorded(1, occurrence -> {}));

        List.of(jobs.pause("job"), jobs.resume("job"), jobs.pause("job")).forEach(nodes::await);
        nodes.advance(30);

        assertThat(nodes.runs).isEmpty();
        assertThat(nodes.at(OPERATOR).job().pausedSince()).isPresent();
        nodes.await(nodes.at(OPERATOR).jobs.resume("job"));
        nodes.advance(1);
        assertThat(nodes.runs).hasSize(1);
    }

    @Test
    void pauseOfAStartingNodeKeepsTheHistoryOfTheJob() {
        have(2, occurrence -> {});
        nodes.stop(1);
        Schedules jobs = nodes.start(1).jobs;
        jobs.schedule("job", Recurrence.every(Duration.ofSeconds(2)), ALL, nodes.recorded(1, occurrence -> {}));

        nodes.await(jobs.pause("job"));
        nodes.advance(1);

        assertThat(nodes.at(OPERATOR).job().pausedSince()).isPresent();
        assertThat(nodes.at(OPERATOR).job().lastRuns()).hasSameSizeAs(nodes.runs);
    }

    @Test
    void deletedJobThatIsDeclaredAgainCanBePausedAtOnce() {
        have(2, occurrence -> {});
        nodes.stop(0);
        nodes.stop(1);
        Schedules jobs = nodes.at(OPERATOR).jobs;
        nodes.await(jobs.delete("job"));
        nodes.runs.clear();

        jobs.schedule("job", Recurrence.every(Duration.ofSeconds(2)), DELAYED, nodes.recorded(OPERATOR, run -> {}));
        nodes.await(jobs.pause("job"));
        nodes.advance(60);

        assertThat(nodes.runs).isEmpty();
        assertThat(nodes.at(OPERATOR).job().pausedSince()).isPresent();
    }

    @Test
    void deletedJobStaysDeletedUntilANodeDeclaresIt() {
        have(2, occurrence -> {});
        assertRefused(nodes.at(OPERATOR).jobs.delete("job"), Reason.DECLARED);
        nodes.await(nodes.at(OPERATOR).jobs.pause("job"));
        nodes.stop(0);
        nodes.stop(1);

        nodes.await(nodes.at(OPERATOR).jobs.delete("job"));
        nodes.advance(120);
        nodes.start(0);
        nodes.start(1);
        nodes.advance(30);

        for (int node = 0; node <= OPERATOR; node++) {
            assertThat(nodes.at(node).jobs.jobs()).isEmpty();
        }
        assertRefused(nodes.at(0).jobs.resume("job"), Reason.UNKNOWN_JOB);
        nodes.runs.clear();
        long declared = nodes.wall(0);
        have(2, occurrence -> {});
        assertThat(nodes.runs).isNotEmpty().allMatch(run -> run.tick() >= declared);
    }

    @Test
    void jobThatIsDeletedDuringAPartitionContinuesAfterIt() {
        have(2, occurrence -> {});
        nodes.cluster.partition(node(OPERATOR));
        nodes.advance(60);
        nodes.await(nodes.at(OPERATOR).jobs.delete("job"));

        nodes.cluster.heal();
        nodes.advance(120);

        assertThat(nodes.at(OPERATOR).job().nodes()).hasSize(2);
        assertThat(nodes.lastRun().tick()).isGreaterThan(nodes.wall(0) - 3_000);
        assertThat(nodes.runs).extracting(Run::tick).doesNotHaveDuplicates();
    }
}
