package io.barrel.p2p.internal.client.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.RacingNode;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.state.claim.ClaimPort;
import io.barrel.p2p.internal.state.reminder.ReminderCommand;
import io.barrel.p2p.internal.state.task.OccurrenceState;
import io.barrel.p2p.internal.state.task.StubClaimPort;
import io.barrel.p2p.internal.state.task.TaskDefinition;
import io.barrel.p2p.internal.state.task.TaskNotice;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What the application learns about its reminders. */
class RemindersClientTests {

    private static RemindersClient of(ClaimPort node) {
        return new RemindersClient(
                () -> Optional.of(node),
                new Claims(() -> Optional.of(node)),
                NoLeases.of(new Claims(() -> Optional.of(node))),
                Runnable::run,
                new NotRunning(LoggerFactory.getLogger(RemindersClientTests.class), Optional::empty),
                entry -> CompletableFuture.completedFuture(null),
                new FailureReporter(new Problems(() -> 0)));
    }

    @Test
    void reminderThatTheNodeCouldNotTakeIsNotAcknowledged() {
        RemindersClient reminders = of(new StubClaimPort(CommandResult.refused("see its log")));
        assertThat(reminders.schedule("t", "a", Reminder.in(Duration.ofDays(1))).toCompletableFuture())
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(IllegalStateException.class)
                .withMessageContaining("schedule a reminder");
    }

    /** Nobody repeats them: the reminder would count as running until the node stops. */
    @Test
    void handlerAndItsResultsAreAcceptedUnderOverload() {
        StubClaimPort node = new StubClaimPort(CommandResult.DONE);
        RemindersClient reminders = of(node);
        reminders.handle("t", occurrence -> {});
        reminders.onNotice(new TaskNotice.Run(
                "t",
                "a",
                new TaskDefinition("", Missed.ONCE, 0, 1),
                OccurrenceState.of(StubClaimPort.WALL_MILLIS, 0, 0)));
        assertThat(node.commands).hasSize(2).allMatch(StateCommand::isMandatory);
        reminders.schedule("t", "a", Reminder.in(Duration.ofDays(1)));
        assertThat(node.commands).hasSize(3).last().matches(command -> !command.isMandatory());
    }

    @Test
    void textOfARecurrenceIsBounded() {
        StubClaimPort node = new StubClaimPort(CommandResult.DONE);
        RemindersClient reminders = of(node);
        record Wordy(String text) implements Recurrence {

            @Override
            public Instant after(Instant time) {
                return time.plusSeconds(60);
            }
        }
        reminders.recurrences("wordy", Wordy::new);
        reminders.schedule("t", "a", Reminder.every(new Wordy("wordy:" + "x".repeat(494))));
        assertThat(node.commands).hasSize(1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> reminders.schedule("t", "a", Reminder.every(new Wordy("wordy:" + "x".repeat(495)))))
                .withMessageContaining("500");
    }

    @Test
    void handlerThatIsClosedWhileTheNodeStartsIsWithdrawn() {
        RacingNode node = new RacingNode();
        RemindersClient reminders = of(node);
        Subscription handler = reminders.handle("t", occurrence -> {});

        node.race(ReminderCommand.Handle.class, reminders::onStarted, handler::close);

        assertThat(node.commands).last().isInstanceOf(ReminderCommand.Quit.class);
    }

    @Test
    void topicThatIsHandledAgainWhileItsHandlerClosesIsHandled() {
        RacingNode node = new RacingNode();
        RemindersClient reminders = of(node);
        Subscription handler = reminders.handle("t", occurrence -> {});

        node.race(ReminderCommand.Quit.class, handler::close, () -> reminders.handle("t", occurrence -> {}));

        assertThat(node.commands).last().isInstanceOf(ReminderCommand.Handle.class);
    }
}
