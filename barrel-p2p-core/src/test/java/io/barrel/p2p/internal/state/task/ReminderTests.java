package io.barrel.p2p.internal.state.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReminderTests {

    private static final long NOW = 1_800_000_000_500L;
    private static final RunOwner NODE = new RunOwner(NodeId.of("x@h"), 7, NOW);
    private static final RunResult FAILED = new RunResult(RunResult.Kind.FAILED, "no luck");

    private static JobState due(Reminder reminder) {
        JobState state = reminder.state(NOW);
        TickPlan plan = TickPlan.once(state.definition(), state.due(), state.previous(), state.due());
        return state.planned(plan);
    }

    @Test
    void firstTimeIsThatOfTheReminder() {
        Instant time = Instant.ofEpochMilli(NOW + 5_000);
        assertThat(Reminder.at(time).state(NOW).due()).isEqualTo(NOW + 5_000);
        assertThat(Reminder.in(Duration.ofSeconds(7)).state(NOW).due()).isEqualTo(NOW + 7_000);
        assertThat(Reminder.every(Duration.ofSeconds(1)).state(NOW).due()).isEqualTo(NOW + 500);
    }

    @Test
    void optionsAndPayloadStay() {
        TaskDefinition definition = Reminder.in(Duration.ZERO)
                .payload(new byte[] {1, 2})
                .missed(Missed.SKIP)
                .notLaterThan(Duration.ofHours(1))
                .attempts(3)
                .state(NOW)
                .definition();
        assertThat(definition.payload().toByteArray()).containsExactly(1, 2);
        assertThat(definition.missed()).isEqualTo(Missed.SKIP);
        assertThat(definition.notLaterMillis()).isEqualTo(3_600_000);
        assertThat(definition.attempts()).isEqualTo(3);
    }

    @Test
    void valueOutOfBoundsIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Reminder.in(Duration.ZERO).payload(new byte[Reminder.MAX_PAYLOAD + 1]))
                .withMessageContaining("32768");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Reminder.in(Duration.ofSeconds(-1)))
                .withMessageContaining("delay");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-1000000000-01-01T00:00:00Z",
                "1970-01-01T00:00:00Z",
                "2100-01-01T00:00:00Z",
                "+1000000000-12-31T23:59:59Z"
            })
    void timesOfOtherCenturiesAreRefused(String time) {
        assertThat(Reminder.at(Instant.parse("2099-12-31T23:59:59Z")).recurrence())
                .isEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Reminder.at(Instant.parse(time)))
                .withMessageContaining("before 2100");
    }

    @Test
    void reminderIsFinishedOnceItHasFired() {
        JobState state = due(Reminder.in(Duration.ofSeconds(1)));
        assertThat(state.isFinished()).isFalse();
        assertThat(state.started(NODE, 0).isFinished()).isFalse();
        JobState done = state.started(NODE, 0).ended(NODE, RunResult.DONE, RetryBackoff.DEFAULT, NOW);
        assertThat(done.isFinished()).isTrue();
        assertThat(done.isFailed()).isFalse();
        assertThat(done.firedNow(NOW)).isNull();
    }

    @Test
    void reminderThatIsTooLateDoesNotFire() {
        JobState state = Reminder.at(Instant.ofEpochMilli(NOW - 2_000))
                .notLaterThan(Duration.ofSeconds(1))
                .state(NOW);
        TickPlan plan = TickPlan.once(state.definition(), state.due(), state.previous(), NOW);
        assertThat(plan.run()).isZero();
        assertThat(state.planned(plan).isFinished()).isTrue();
        assertThat(state.planned(plan).totalMissed()).isEqualTo(1);
    }

    @Test
    void failedReminderFiresAgainOnDemandWithTheSameTime() {
        JobState failed = due(Reminder.in(Duration.ofSeconds(1)).attempts(1))
                .started(NODE, 0)
                .ended(NODE, FAILED, RetryBackoff.DEFAULT, NOW);
        assertThat(failed.isFailed()).isTrue();
        JobState again = failed.firedNow(NOW + 60_000);
        assertThat(again).isNotNull().satisfies(state -> {
            assertThat(state.isAwaitingRetry()).isTrue();
            assertThat(state.occurrence().scheduledFor()).isEqualTo(NOW + 1_000);
            assertThat(state.started(NODE, 0).occurrence().attempt()).isEqualTo(1);
        });
    }

    @Test
    void reminderFiredEarlyDoesNotFireAgainAtItsTime() {
        JobState state = Reminder.in(Duration.ofHours(1)).state(NOW);
        assertThat(state.firedNow(NOW + 1)).isNotNull().satisfies(fired -> {
            assertThat(fired.due()).isEqualTo(NOW + 1);
            JobState started = fired.started(NODE, 0);
            assertThat(started.occurrence().scheduledFor()).isEqualTo(state.due());
            assertThat(started.ended(NODE, RunResult.DONE, RetryBackoff.DEFAULT, NOW + 2)
                            .isFinished())
                    .isTrue();
        });
    }

    @Test
    void recurringReminderFiredEarlyKeepsItsNextTime() {
        JobState state = Reminder.every(Duration.ofHours(1)).state(NOW);
        JobState fired = state.firedNow(NOW + 1);
        assertThat(fired)
                .isNotNull()
                .satisfies(at -> assertThat(at.started(NODE, 0)
                                .ended(NODE, RunResult.DONE, RetryBackoff.DEFAULT, NOW + 2)
                                .due())
                        .isEqualTo(state.due()));
    }

    @Test
    void recurringReminderFiresThoughItsTimePassedLongAgo() {
        Recurrence monthly = Recurrence.every(Duration.ofDays(30));
        JobState state = Reminder.every(monthly).state(NOW);
        long later = state.due() + Duration.ofDays(20).toMillis();
        TickPlan plan = TickPlan.repeated(monthly, JobOptions.DEFAULT, state.due(), state.previous(), later);
        assertThat(plan.run()).isEqualTo(state.due());
        assertThat(plan.following()).isEqualTo(state.due() + Duration.ofDays(30).toMillis());
        JobOptions soon = JobOptions.builder().notLaterThan(Duration.ofDays(1)).build();
        assertThat(TickPlan.repeated(monthly, soon, state.due(), state.previous(), later)
                        .run())
                .isZero();
    }

    @Test
    void remindersCanBeReadAndCompared() {
        Reminder reminder =
                Reminder.in(Duration.ofDays(14)).payload(new byte[] {1, 2}).attempts(3);
        assertThat(reminder)
                .isEqualTo(Reminder.in(Duration.ofDays(14)).attempts(3).payload(new byte[] {1, 2}))
                .isNotEqualTo(Reminder.in(Duration.ofDays(14)).payload(new byte[] {1, 2}))
                .isNotEqualTo(reminder.payload(new byte[] {1}))
                .isNotEqualTo(reminder.onTwoNodes())
                .hasToString("a reminder in PT336H with 2 bytes, missed: ONCE, not later than: any time, attempts: 3");
        assertThat(reminder.first(Instant.ofEpochMilli(NOW)))
                .isEqualTo(Instant.ofEpochMilli(NOW).plus(Duration.ofDays(14)));
        assertThat(reminder.payload().remaining()).isEqualTo(2);
        assertThat(Reminder.every(Duration.ofMinutes(1)))
                .isEqualTo(Reminder.every(Recurrence.every(Duration.ofSeconds(60))))
                .hasSameHashCodeAs(Reminder.every(Duration.ofMinutes(1)))
                .isNotEqualTo(Reminder.every(Duration.ofMinutes(2)));
    }

    @Test
    void textOfAnIntervalIsReadAgain() {
        Recurrence interval = Recurrence.every(Duration.ofMinutes(15));
        assertThat(FixedRate.parse(interval.text())).isEqualTo(interval);
        assertThatIllegalArgumentException().isThrownBy(() -> FixedRate.parse("every:day"));
    }
}
