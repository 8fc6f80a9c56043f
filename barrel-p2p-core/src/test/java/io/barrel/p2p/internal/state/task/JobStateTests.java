package io.barrel.p2p.internal.state.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobStateTests {

    private static final long TICK = 1_800_000_000_000L;
    private static final RunOwner NODE = new RunOwner(NodeId.of("x@h"), 7, TICK);
    private static final RunResult FAILED = new RunResult(RunResult.Kind.FAILED, "no luck");
    private static final TaskDefinition DECLARATION = new TaskDefinition("every:PT1M", Missed.ONCE, 0, 12);

    private final JobState started = JobState.newJob(DECLARATION)
            .planned(new TickPlan(TICK - 60_000, TICK, TICK + 60_000, 2))
            .started(NODE, 0);

    @Test
    void retriesBackOffAndThenTheNextTickRuns() {
        JobState state = JobState.newJob(new TaskDefinition("every:PT1M", Missed.ALL, 0, 12))
                .planned(new TickPlan(TICK - 60_000, TICK, TICK + 60_000, 0))
                .started(NODE, 0);
        List<Long> waits = new ArrayList<>();
        while (state.occurrence().scheduledFor() == TICK) {
            state = state.ended(NODE, FAILED, RetryBackoff.DEFAULT, TICK);
            if (state.isAwaitingRetry()) {
                waits.add(state.due() - TICK);
                state = state.started(NODE, 0);
            }
        }
        assertThat(waits)
                .containsExactly(
                        1_000L, 2_000L, 4_000L, 8_000L, 16_000L, 32_000L, 64_000L, 128_000L, 256_000L, 512_000L,
                        600_000L);
        assertThat(state.due()).isEqualTo(TICK + 60_000);
        assertThat(state.failure()).isNotNull().satisfies(run -> {
            assertThat(run.isGivenUp()).isTrue();
            assertThat(run.attempt()).isEqualTo(12);
        });
    }

    @Test
    void pauseIsNoLongerThanThePeriodIfTicksMayBeMissed() {
        JobState state = started;
        for (int attempt = 1; attempt < 11; attempt++) {
            state = state.ended(NODE, FAILED, RetryBackoff.DEFAULT, TICK).started(NODE, 0);
        }

        assertThat(state.ended(NODE, FAILED, RetryBackoff.DEFAULT, TICK).due()).isEqualTo(TICK + 60_000);
    }

    @Test
    void requeuedRunIsRetriedAtOnceAndCountsNoAttempt() {
        JobState back = started.ended(NODE, RunResult.REQUEUED, RetryBackoff.DEFAULT, TICK + 5);
        assertThat(back.isAwaitingRetry()).isTrue();
        assertThat(back.due()).isEqualTo(TICK + 5);
        assertThat(back.started(NODE, 0).occurrence()).isEqualTo(started.occurrence());
    }

    @Test
    void runEndsWithItsResultOrWithItsNode() {
        JobState failed = started.ended(NODE, FAILED, RetryBackoff.DEFAULT, TICK + 5);
        assertThat(failed.endedSince(started, TICK + 9)).isNotNull().isEqualTo(failed.last());
        assertThat(failed.started(NODE, 0).endedSince(failed, TICK + 9)).isNull();
        assertThat(started.ended(NODE, RunResult.REQUEUED, RetryBackoff.DEFAULT, TICK + 5)
                        .endedSince(started, TICK + 9))
                .isNull();
        JobState elsewhere = started.orphaned(NODE, TICK + 7_000).started(NODE, 0);
        assertThat(elsewhere.endedSince(started, TICK + 7_000)).isNotNull().satisfies(run -> {
            assertThat(run.error()).hasValue("its node died during the run");
            assertThat(run.took()).isEqualTo(Duration.ofSeconds(7));
        });
        assertThat(elsewhere.started(NODE, 0).endedSince(elsewhere, TICK + 9_000))
                .isNull();
    }

    @Test
    void occurrenceIsGivenUpWithTheThirdDeath() {
        JobState twice = started.orphaned(NODE, TICK).started(NODE, 0).orphaned(NODE, TICK);
        assertThat(twice.isAwaitingRetry()).isTrue();
        JobState thrice = twice.started(NODE, 0).orphaned(NODE, TICK);
        assertThat(thrice.due()).isEqualTo(TICK + 60_000);
        assertThat(thrice.previous()).isEqualTo(TICK);
    }

    @Test
    void otherRecurrenceBeginsAfterWhatRunsAndOtherOptionsChangeNoTick() {
        TaskDefinition hourly = new TaskDefinition("every:PT1H", Missed.ONCE, 0, 12);
        JobState ended = Redefinition.declared(started, hourly, TICK)
                .ended(NODE, RunResult.DONE, RetryBackoff.DEFAULT, TICK + 9);
        assertThat(ended.due()).as("unknown").isZero();
        assertThat(ended.previous()).isEqualTo(TICK);
        long later = TICK + 10_800_000;
        assertThat(Redefinition.declared(started, hourly, later)
                        .ended(NODE, RunResult.DONE, RetryBackoff.DEFAULT, later + 9)
                        .control()
                        .previousRecurrence())
                .as("ticks before the change are those of the former recurrence")
                .isEqualTo(new PreviousRecurrence(
                        "every:PT1M", started.occurrence().following(), later));
        JobState putBack = Redefinition.declared(
                started.ended(NODE, RunResult.REQUEUED, RetryBackoff.DEFAULT, TICK + 5), hourly, TICK + 9);
        assertThat(putBack.isAwaitingRetry()).isTrue();
        assertThat(putBack.occurrence().scheduledFor()).isEqualTo(TICK);
        TaskDefinition patient = new TaskDefinition("every:PT1M", Missed.ALL, 5, 1);
        assertThat(Redefinition.declared(started, patient, TICK).occurrence()).isEqualTo(started.occurrence());
    }
}
