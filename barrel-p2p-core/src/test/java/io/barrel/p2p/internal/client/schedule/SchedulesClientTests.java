package io.barrel.p2p.internal.client.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.RacingNode;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.state.job.ScheduleCommand;
import io.barrel.p2p.internal.state.job.ScheduleNotice;
import io.barrel.p2p.internal.state.task.OccurrenceState;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.internal.state.task.StubClaimPort;
import io.barrel.p2p.internal.state.task.TaskDefinition;
import io.barrel.p2p.internal.state.task.TaskNotice;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.ScheduledJob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What the application learns about the jobs of its node. */
class SchedulesClientTests {

    private static final NotRunning NOT_RUNNING = new NotRunning(LoggerFactory.getLogger("test"), Optional::empty);

    private static SchedulesClient of(StubClaimPort node) {
        Claims claims = new Claims(() -> Optional.of(node));
        claims.runEachOn(kind -> Runnable::run);
        SchedulesClient schedules =
                new SchedulesClient(() -> Optional.of(node), claims, NoLeases.of(claims), NOT_RUNNING);
        schedules.schedule("a", Recurrence.every(Duration.ofMinutes(1)), occurrence -> {});
        return schedules;
    }

    @Test
    void retireCompletesForEveryCaller() {
        StubClaimPort node = new StubClaimPort(CommandResult.DONE);
        SchedulesClient schedules = of(node);
        CompletableFuture<Void> first = schedules.retire(false);
        CompletableFuture<Void> second = schedules.retire(false);
        assertThat(first).isNotDone();
        schedules.onNotice(new ScheduleNotice.Retired());
        assertThat(first).isCompleted();
        assertThat(second).isCompleted();
        assertThat(node.commands)
                .filteredOn(ScheduleCommand.Retire.class::isInstance)
                .hasSize(1);
    }

    @Test
    void nodeThatCannotRetireKeepsNobodyWaiting() {
        assertThat(of(new StubClaimPort(CommandResult.refused("see its log"))).retire(false))
                .isCompleted();
    }

    @Test
    void nodeWaitsForTheLastRunOfAJobThatItNoLongerHas() {
        StubClaimPort node = new StubClaimPort(CommandResult.DONE);
        Claims claims = new Claims(() -> Optional.of(node));
        SchedulesClient schedules =
                new SchedulesClient(() -> Optional.of(node), claims, NoLeases.of(claims), NOT_RUNNING);
        List<Runnable> threads = new ArrayList<>();
        schedules.runOn(threads::add);
        ScheduledJob job = schedules.schedule("a", Recurrence.every(Duration.ofMinutes(1)), occurrence -> {});
        schedules.onNotice(new TaskNotice.Run(
                ScheduleCodec.JOBS,
                "a",
                new TaskDefinition("", Missed.ONCE, 0, 1),
                new OccurrenceState(StubClaimPort.WALL_MILLIS, 0, 1, 0, 0)));
        job.close();
        assertThat(schedules.retire(false)).isNotDone();
        schedules.onStopped();
        threads.get(0).run();
        assertThat(schedules.retire(false)).as("without jobs and runs").isDone();
    }

    @Test
    void jobThatIsClosedWhileTheNodeStartsIsWithdrawn() {
        RacingNode node = new RacingNode();
        SchedulesClient schedules = withoutJobs(node);
        ScheduledJob job = schedules.schedule("a", Recurrence.every(Duration.ofMinutes(1)), occurrence -> {});

        node.race(ScheduleCommand.Declare.class, schedules::onStarted, job::close);

        assertThat(node.commands).last().isInstanceOf(ScheduleCommand.Withdraw.class);
    }

    @Test
    void jobThatIsScheduledAgainWhileItsPredecessorClosesIsDeclared() {
        RacingNode node = new RacingNode();
        SchedulesClient schedules = withoutJobs(node);
        Recurrence everyMinute = Recurrence.every(Duration.ofMinutes(1));
        ScheduledJob job = schedules.schedule("a", everyMinute, occurrence -> {});

        node.race(ScheduleCommand.Withdraw.class, job::close, () -> schedules.schedule("a", everyMinute, run -> {}));

        assertThat(node.commands).last().isInstanceOf(ScheduleCommand.Declare.class);
    }

    @Test
    void jobThatIsTurnedOnWhileTheNodeStartsStaysOn() {
        RacingNode node = new RacingNode();
        SchedulesClient schedules = withoutJobs(node);
        ScheduledJob off = schedules.turnOff("a");

        node.race(ScheduleCommand.TurnOff.class, schedules::onStarted, off::close);

        assertThat(node.commands).last().isEqualTo(new ScheduleCommand.TurnOff("a", false));
    }

    private static SchedulesClient withoutJobs(RacingNode node) {
        Claims claims = new Claims(node::ifRunning);
        return new SchedulesClient(node::ifRunning, claims, NoLeases.of(claims), NOT_RUNNING);
    }
}
