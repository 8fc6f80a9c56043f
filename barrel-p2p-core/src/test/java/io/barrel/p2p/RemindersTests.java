package io.barrel.p2p;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.NotCopiedException;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderFailed;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.TopicStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reminders on nodes on loopback. */
@Tag("long")
@Tag("extended")
class RemindersTests extends LocalNodesTest {

    private static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(40);
    private static final String TRIALS = "trial-ends";

    private final List<Occurrence> fired = new CopyOnWriteArrayList<>();
    private final List<String> payloads = new CopyOnWriteArrayList<>();

    private void remind(Occurrence occurrence) {
        // In this order, because tests wait for the occurrence.
        payloads.add(UTF_8.decode(occurrence.payload()).toString());
        fired.add(occurrence);
    }

    private static Reminder in(Duration delay, String payload) {
        return Reminder.in(delay).payload(payload.getBytes(UTF_8));
    }

    @Test
    void reminderFiresOnOneNodeWithItsPayload() {
        start(3, UnaryOperator.identity());
        nodes.forEach(node -> node.p2p.reminders().handle(TRIALS, this::remind));
        Reminders first = nodes.get(0).p2p.reminders();
        first.schedule(TRIALS, "bob", in(Duration.ofDays(1), "later"))
                .toCompletableFuture()
                .join();
        assertThat(first.find(TRIALS, "bob"))
                .hasValueSatisfying(status -> assertThat(status.next()).isPresent());
        first.schedule(TRIALS, "alice", in(Duration.ofSeconds(2), "pro"))
                .toCompletableFuture()
                .join();
        await().atMost(AWAIT_TIMEOUT).until(() -> !fired.isEmpty());
        assertThat(payloads).containsExactly("pro");
        assertThat(fired.get(0).id()).startsWith("trial-ends/alice@");
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(nodes)
                        .allSatisfy(node -> assertThat(node.p2p.reminders().find(TRIALS, "alice"))
                                .hasValueSatisfying(status -> {
                                    assertThat(status.next()).isEmpty();
                                    assertThat(status.lastRun()).isPresent();
                                })));
    }

    @Test
    void reminderFiresThoughItsOnlyNodeWasOffWhenItWasDue() {
        LocalNode node = node("n0", UnaryOperator.identity()).start();
        Reminders reminders = node.p2p.reminders();
        reminders.handle(TRIALS, this::remind);
        reminders
                .schedule(TRIALS, "bob", in(Duration.ofSeconds(3), "x"))
                .toCompletableFuture()
                .join();
        Instant due = Instant.now().plusSeconds(3);
        reminders
                .schedule(TRIALS, "carol", in(Duration.ofDays(1), "y"))
                .toCompletableFuture()
                .join();
        node.p2p.stop();
        assertThat(fired).isEmpty();
        await().atMost(AWAIT_TIMEOUT).until(() -> Instant.now().isAfter(due));
        node.start();
        await().atMost(AWAIT_TIMEOUT).until(() -> !fired.isEmpty());
        assertThat(payloads).containsExactly("x");
        assertThat(reminders.list(TRIALS)).hasSize(2);
        assertThat(reminders.cancel(TRIALS, "carol").toCompletableFuture().join())
                .isEqualTo(Cancelled.WAITING);
        assertThat(reminders.find(TRIALS, "carol")).isEmpty();
    }

    @Test
    void reminderOnTwoNodesSurvivesTheLossOfItsNode() {
        start(2, UnaryOperator.identity());
        LocalNode first = nodes.get(0);
        LocalNode second = nodes.get(1);
        first.p2p
                .reminders()
                .schedule(TRIALS, "erin", in(Duration.ofDays(1), "x").onTwoNodes())
                .toCompletableFuture()
                .join();
        assertThat(second.p2p.reminders().find(TRIALS, "erin"))
                .as("when the call completes")
                .isPresent();
        first.p2p.stop();
        second.p2p.stop();
        second.start();
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() ->
                        assertThat(second.p2p.reminders().find(TRIALS, "erin")).isPresent());
    }

    @Test
    void nodeWithoutNeighboursSaysThatItsReminderIsOnNoOtherDisk() {
        Reminders reminders = start("n0").p2p.reminders();
        assertThat(reminders
                        .schedule(TRIALS, "erin", in(Duration.ofDays(1), "x").onTwoNodes())
                        .toCompletableFuture())
                .failsWithin(AWAIT_TIMEOUT)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(NotCopiedException.class);
        assertThat(reminders.find(TRIALS, "erin")).isPresent();
    }

    @Test
    void reminderThatFailsIsKeptAndFiresAgainOnDemand() {
        LocalNode node = start("n0");
        List<ReminderFailed> events = new CopyOnWriteArrayList<>();
        node.p2p.subscribe(ReminderFailed.class, events::add);
        Reminders reminders = node.p2p.reminders();
        reminders.handle(TRIALS, occurrence -> {
            remind(occurrence);
            if (fired.size() == 1) {
                throw new IllegalArgumentException("no mail");
            }
        });
        reminders.schedule(TRIALS, "dave", Reminder.in(Duration.ZERO).attempts(1));
        await().atMost(AWAIT_TIMEOUT).until(() -> !events.isEmpty());
        assertThat(events.get(0).error()).contains("no mail");
        assertThat(reminders.find(TRIALS, "dave"))
                .hasValueSatisfying(status -> assertThat(status.isFailed()).isTrue());
        TopicStatus status = reminders.status(TRIALS);
        assertThat(status.failed()).isOne();
        assertThat(status.waiting() + status.overdue()).isZero();
        assertThat(status.nodes()).hasSize(1);
        assertThat(status.lastRuns()).singleElement().satisfies(run -> {
            assertThat(run.job()).isEqualTo("dave");
            assertThat(run.error())
                    .hasValueSatisfying(error -> assertThat(error).contains("no mail"));
        });
        assertThat(reminders.fireNow(TRIALS, "dave").toCompletableFuture().join())
                .isTrue();
        await().atMost(AWAIT_TIMEOUT).until(() -> fired.size() == 2);
        assertThat(fired.get(1).id()).isEqualTo(fired.get(0).id());
    }

    @Test
    void invalidInputIsRefusedAtOnce() {
        Reminders reminders = node("n0", UnaryOperator.identity()).p2p.reminders();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> reminders.schedule("barrel_p2p:jobs", "x", Reminder.in(Duration.ZERO)))
                .withMessageContaining("barrel_p2p:");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> reminders.schedule(TRIALS, "", Reminder.in(Duration.ZERO)))
                .withMessageContaining("250");
        reminders.handle(TRIALS, this::remind);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> reminders.handle(TRIALS, this::remind))
                .withMessageContaining(TRIALS);
        assertThat(reminders.schedule(TRIALS, "x", Reminder.in(Duration.ZERO)).toCompletableFuture())
                .isCompletedExceptionally();
    }
}
