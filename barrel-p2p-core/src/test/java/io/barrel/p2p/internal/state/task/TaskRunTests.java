package io.barrel.p2p.internal.state.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.state.task.TaskRun.State;
import io.barrel.p2p.internal.state.task.WatchdogAction.Kind;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.wire.NodeId;
import org.junit.jupiter.api.Test;

class TaskRunTests {

    private static TaskRun started(long timeoutMillis) {
        JobState state = JobState.newJob(new TaskDefinition("", Missed.ONCE, 0, 1));
        return new TaskRun(
                state.started(new RunOwner(new NodeId("a@test"), 1, 0), timeoutMillis), RetryBackoff.DEFAULT, 0);
    }

    @Test
    void runWithoutTimeoutIsReportedOnceAndCanStillBeInterrupted() {
        TaskRun run = started(0);
        assertThat(run.check(false, run.deadline() - 1)).isNull();
        assertThat(run.check(false, run.deadline()))
                .extracting(WatchdogAction::kind)
                .isEqualTo(Kind.WARN);
        assertThat(run.check(false, 1_000_000)).isNull();
        assertThat(run.state()).isEqualTo(State.OVERDUE);
        assertThat(run.check(true, 1_000_000)).extracting(WatchdogAction::kind).isEqualTo(Kind.INTERRUPT);
        assertThat(run.check(true, 1_000_001)).isNull();
        assertThat(run.state()).isEqualTo(State.INTERRUPTED);
    }

    @Test
    void abandonedRunKeepsItsFailureWhenItsThreadReturns() {
        TaskRun run = started(2_000);
        assertThat(run.check(false, 2_000)).extracting(WatchdogAction::kind).isEqualTo(Kind.INTERRUPT);
        assertThat(run.check(false, run.deadline()))
                .extracting(WatchdogAction::kind)
                .isEqualTo(Kind.ABANDON);
        assertThat(run.isActive()).isFalse();
        run.finish(RunResult.DONE);
        assertThat(run.state()).isEqualTo(State.FINISHED);
        assertThat(run.result())
                .isEqualTo(RunResult.failed("it exceeded its timeout of PT2S, and ignores its interrupt"));
    }

    @Test
    void finishedRunHasNoDeadline() {
        TaskRun run = started(2_000);
        run.finish(RunResult.DONE);
        assertThat(run.check(true, 3_000)).isNull();
        assertThat(run.deadline()).isEqualTo(TaskRun.NO_DEADLINE);
        assertThat(run.result()).isEqualTo(RunResult.DONE);
    }
}
