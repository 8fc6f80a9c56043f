package io.barrel.p2p.internal.state.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TickPlanTests {

    private static final long NOON = Instant.parse("2026-03-01T12:00:00Z").toEpochMilli();
    private static final long MINUTE = 60_000;
    private static final Recurrence EACH_MINUTE = Recurrence.every(Duration.ofMinutes(1));
    private static final JobOptions ALL =
            JobOptions.builder().missed(Missed.ALL).build();
    private static final JobOptions SKIP =
            JobOptions.builder().missed(Missed.SKIP).build();

    @Test
    void beginsWithTheNextTick() {
        TickPlan first = TickPlan.of(EACH_MINUTE, JobOptions.DEFAULT, 0, NOON + 59_500);
        assertThat(first.following()).isEqualTo(NOON + MINUTE);
        assertThat(TickPlan.of(EACH_MINUTE, JobOptions.DEFAULT, first.previous(), NOON + MINUTE))
                .extracting(TickPlan::run)
                .isEqualTo(NOON + MINUTE);
    }

    @Test
    void tickThatIsDueRunsHoweverLateItIs() {
        assertThat(TickPlan.of(EACH_MINUTE, JobOptions.DEFAULT, NOON, NOON + MINUTE))
                .isEqualTo(new TickPlan(NOON, NOON + MINUTE, NOON + 2 * MINUTE, 0));
        assertThat(TickPlan.of(
                        Recurrence.every(Duration.ofDays(1)),
                        JobOptions.DEFAULT,
                        NOON - 12 * 60 * MINUTE,
                        NOON + 20 * 60 * MINUTE))
                .extracting(TickPlan::run)
                .isEqualTo(NOON + 12 * 60 * MINUTE);
    }

    @Test
    void onlyTheLastMissedTickRuns() {
        assertThat(TickPlan.of(EACH_MINUTE, JobOptions.DEFAULT, NOON, NOON + 5 * MINUTE + 1))
                .isEqualTo(new TickPlan(NOON + 4 * MINUTE, NOON + 5 * MINUTE, NOON + 6 * MINUTE, 4));
    }

    @Test
    void eachRunsIfThatIsWantedButNoMoreThanAThousand() {
        assertThat(TickPlan.of(EACH_MINUTE, ALL, NOON, NOON + 5 * MINUTE))
                .isEqualTo(new TickPlan(NOON, NOON + MINUTE, NOON + 2 * MINUTE, 0));
        assertThat(TickPlan.of(EACH_MINUTE, ALL, NOON, NOON + 1_500 * MINUTE))
                .isEqualTo(new TickPlan(NOON + 500 * MINUTE, NOON + 501 * MINUTE, NOON + 502 * MINUTE, 500));
    }

    @Test
    void tickThatIsTooLateIsSkipped() {
        Recurrence hourly = Recurrence.every(Duration.ofHours(1));
        assertThat(TickPlan.of(hourly, SKIP, NOON, NOON + 61 * MINUTE))
                .extracting(TickPlan::run)
                .isEqualTo(NOON + 60 * MINUTE);
        assertThat(TickPlan.of(hourly, SKIP, NOON, NOON + 62 * MINUTE))
                .isEqualTo(new TickPlan(NOON + 60 * MINUTE, 0, NOON + 120 * MINUTE, 1));
        JobOptions patient =
                JobOptions.builder().notLaterThan(Duration.ofMinutes(10)).build();
        assertThat(TickPlan.of(hourly, patient, NOON, NOON + 70 * MINUTE))
                .extracting(TickPlan::run)
                .isEqualTo(NOON + 60 * MINUTE);
        assertThat(TickPlan.of(hourly, patient, NOON, NOON + 71 * MINUTE))
                .extracting(TickPlan::run)
                .isEqualTo(0L);
    }

    @Test
    void clockFarAheadCostsNoEndlessCalculation() {
        long later = NOON + Duration.ofDays(30_000).toMillis();
        TickPlan plan = TickPlan.of(Recurrence.every(Duration.ofSeconds(1)), JobOptions.DEFAULT, NOON, later);
        assertThat(plan.run()).isEqualTo(later);
        assertThat(plan.missed()).isLessThan(1_000_000);
    }

    @Test
    void recurrenceMayEndButNotGoBack() {
        assertThat(TickPlan.of(of(null), JobOptions.DEFAULT, NOON, NOON + MINUTE))
                .isEqualTo(new TickPlan(NOON, 0, 0, 0));
        assertThat(TickPlan.of(of(Instant.ofEpochMilli(Long.MAX_VALUE)), JobOptions.DEFAULT, NOON, NOON + MINUTE))
                .as("what some programs return for never")
                .isEqualTo(new TickPlan(NOON, 0, 0, 0));
        assertThatIllegalStateException()
                .isThrownBy(() -> TickPlan.of(of(Instant.EPOCH), JobOptions.DEFAULT, NOON, NOON + MINUTE))
                .withMessageContaining("custom");
    }

    private static Recurrence of(@Nullable Instant always) {
        return new Recurrence() {
            @Override
            public String text() {
                return "custom";
            }

            @Override
            public @Nullable Instant after(Instant time) {
                return always;
            }
        };
    }

    @Test
    void intervalIsAtLeastASecond() {
        assertThat(EACH_MINUTE.text()).isEqualTo("every:PT1M");
        assertThatIllegalArgumentException().isThrownBy(() -> Recurrence.every(Duration.ofMillis(999)));
        assertThatIllegalArgumentException().isThrownBy(() -> Recurrence.every(Duration.ofNanos(1_000_000_001)));
    }
}
