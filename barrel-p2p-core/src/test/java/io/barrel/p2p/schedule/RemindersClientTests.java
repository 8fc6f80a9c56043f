package io.barrel.p2p.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barrel.p2p.claim.Claims;
import io.barrel.p2p.error.NotRunning;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.Command;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What the application is told about its reminders. */
class RemindersClientTests {

    private static RemindersClient of(AnsweringNode node) {
        return new RemindersClient(
                () -> Optional.of(node),
                new Claims(() -> Optional.of(node)),
                Runnable::run,
                new NotRunning(LoggerFactory.getLogger(RemindersClientTests.class)),
                entry -> CompletableFuture.completedFuture(null));
    }

    @Test
    void reminderThatTheNodeCouldNotTakeIsNotAcknowledged() {
        RemindersClient reminders = of(new AnsweringNode(Answer.refused("see its log")));
        assertThat(reminders.schedule("t", "a", Reminder.in(Duration.ofDays(1))).toCompletableFuture())
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(IllegalStateException.class)
                .withMessageContaining("the reminder a");
    }

    /** Nobody repeats them: the reminder would count as running until the node stops. */
    @Test
    void handlerAndTheEndOfItsWorkAreTakenHoweverMuchTheNodeHasToDo() {
        AnsweringNode node = new AnsweringNode(Answer.DONE);
        RemindersClient reminders = of(node);
        reminders.handle("t", occurrence -> {});
        reminders.onNotice(new TaskNotice.Run(
                "t", "a", new Declaration("", Missed.ONCE, 0, 1), Turn.of(AnsweringNode.WALL_MILLIS, 0, 0)));
        assertThat(node.commands).hasSize(2).allMatch(Command::mustBeTaken);
        reminders.schedule("t", "a", Reminder.in(Duration.ofDays(1)));
        assertThat(node.commands).hasSize(3).last().matches(command -> !command.mustBeTaken());
    }

    @Test
    void textOfARecurrenceIsBounded() {
        AnsweringNode node = new AnsweringNode(Answer.DONE);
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
}
