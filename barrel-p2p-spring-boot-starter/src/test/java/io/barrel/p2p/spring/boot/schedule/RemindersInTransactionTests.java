package io.barrel.p2p.spring.boot.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.spring.boot.internal.outbox.TransactionalReminders;
import io.barrel.p2p.spring.boot.internal.support.ThreadTransaction;
import io.barrel.p2p.spring.boot.messaging.Ledger;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

@ExtendWith(OutputCaptureExtension.class)
class RemindersInTransactionTests {

    private static final String TOPIC = "unpaid";
    private static final Reminder NOW = Reminder.in(Duration.ZERO);
    private static final Reminder SOON = Reminder.in(Duration.ofSeconds(30));

    @AutoClose
    private final InMemoryCluster cluster = TestCluster.inMemory(1);

    private final Reminders plain = cluster.node(0).p2p().reminders();
    private final P2pReminders reminders = new P2pReminders(
            new TransactionalReminders((RemindersClient) plain, null),
            (value, type) -> UTF_8.encode(String.valueOf(value)),
            (payload, type) -> payload,
            topic -> Optional.empty());
    private final Ledger ledger = new Ledger();
    private final TransactionTemplate transaction = new TransactionTemplate(ledger);

    /** The payloads of the reminders that have fired, and what their handler read from the ledger. */
    private final List<String> fired = new CopyOnWriteArrayList<>();

    @BeforeEach
    void handle() {
        ThreadTransaction.postProcessor().postProcessBeforeInitialization(ledger, "ledger");
        plain.recurrences(CronRecurrence.KIND, CronRecurrence::parse);
        plain.handle(TOPIC, occurrence -> fired.add(UTF_8.decode(occurrence.payload()) + "=" + ledger.read("tea")));
        cluster.advance(Duration.ofMinutes(1));
    }

    private List<String> firedInTheEnd() {
        cluster.advance(Duration.ofMinutes(2));
        return fired;
    }

    private CompletionStage<Void> schedule(String name) {
        return reminders.scheduleAfterCommit(TOPIC, name, SOON, name);
    }

    private TransactionTemplate with(int propagation) {
        TransactionTemplate other = new TransactionTemplate(ledger);
        other.setPropagationBehavior(propagation);
        return other;
    }

    @Test
    void reminderThatIsDueAtOnceReadsWhatItsTransactionWrote() {
        CompletionStage<Void> stage = transaction.execute(status -> {
            ledger.write("tea", 7);
            CompletionStage<Void> later = reminders.scheduleAfterCommit(TOPIC, "a", NOW, "a");
            assertThat(firedInTheEnd()).isEmpty();
            return later;
        });

        assertThat(firedInTheEnd()).containsExactly("a=7");
        assertThat(stage).isCompleted();
    }

    @Test
    void rollbackUndoesScheduleAndCancel() {
        schedule("kept");
        List<CompletionStage<?>> stages = new ArrayList<>();
        transaction.executeWithoutResult(status -> {
            stages.add(schedule("rolled back"));
            stages.add(reminders.cancelAfterCommit(TOPIC, "kept"));
            status.setRollbackOnly();
        });

        assertThat(firedInTheEnd()).containsExactly("kept=0");
        assertThat(stages)
                .hasSize(2)
                .allSatisfy(stage -> assertThat(stage.handle((done, failure) -> failure)
                                .toCompletableFuture()
                                .join())
                        .isInstanceOf(CancellationException.class)
                        .hasMessageContaining("of the topic unpaid: the transaction was rolled back"));
    }

    @Test
    void callsOfOneTransactionTakeEffectInTheirOrder() {
        CompletionStage<Cancelled> cancelled = transaction.execute(status -> {
            reminders.cancelAfterCommit(TOPIC, "scheduled last");
            schedule("scheduled last");
            schedule("replaced");
            reminders.scheduleAfterCommit(TOPIC, "replaced", SOON, "replacement");
            schedule("cancelled last");
            return reminders.cancelAfterCommit(TOPIC, "cancelled last");
        });

        assertThat(firedInTheEnd()).containsExactlyInAnyOrder("scheduled last=0", "replacement=0");
        assertThat(cancelled).isCompletedWithValue(Cancelled.WAITING);
    }

    @Test
    void onlyANewTransactionSurvivesTheRollbackOfTheOuterOne() {
        transaction.executeWithoutResult(outer -> {
            schedule("outer");
            with(TransactionDefinition.PROPAGATION_REQUIRES_NEW).executeWithoutResult(inner -> schedule("new"));
            with(TransactionDefinition.PROPAGATION_REQUIRED).executeWithoutResult(inner -> schedule("same"));
            with(TransactionDefinition.PROPAGATION_NESTED).executeWithoutResult(inner -> schedule("nested"));
            outer.setRollbackOnly();
        });

        assertThat(firedInTheEnd()).containsExactly("new=0");
    }

    @Test
    void rollbackOfAnInnerTransactionUndoesOnlyItsCalls() {
        transaction.executeWithoutResult(outer -> {
            schedule("before");
            for (int propagation :
                    List.of(TransactionDefinition.PROPAGATION_NESTED, TransactionDefinition.PROPAGATION_REQUIRES_NEW)) {
                with(propagation).executeWithoutResult(inner -> {
                    schedule("rolled back");
                    reminders.cancelAfterCommit(TOPIC, "before");
                    inner.setRollbackOnly();
                });
            }
            with(TransactionDefinition.PROPAGATION_NESTED).executeWithoutResult(inner -> schedule("nested"));
        });

        assertThat(firedInTheEnd()).containsExactlyInAnyOrder("before=0", "nested=0");
    }

    /** The two savepoints of the ledger are equal, and not the same. */
    @Test
    void rollbackToASavepointUndoesWhatFollowedIt() {
        transaction.executeWithoutResult(status -> {
            schedule("before");
            Object first = status.createSavepoint();
            schedule("between");
            status.createSavepoint();
            status.rollbackToSavepoint(first);
            schedule("after");
        });

        assertThat(firedInTheEnd()).containsExactlyInAnyOrder("before=0", "after=0");
    }

    @Test
    void payloadIsSerializedAtTheCall() {
        byte[] bytes = "tea".getBytes(UTF_8);
        StringBuilder text = new StringBuilder("milk");
        transaction.executeWithoutResult(status -> {
            reminders.scheduleAfterCommit(TOPIC, "a", SOON, bytes);
            reminders.scheduleAfterCommit(TOPIC, "b", SOON, text);
            bytes[0] = 'x';
            text.append(" and more");
        });

        assertThat(firedInTheEnd()).containsExactlyInAnyOrder("tea=0", "milk=0");
    }

    @Test
    void badInputFailsAtTheCall(CapturedOutput output) {
        Reminder never = Reminder.every(Cron.of("0 0 2 30 2 *", ZoneOffset.UTC));
        List<Runnable> calls = List.of(
                () -> reminders.scheduleAfterCommit("", "a", SOON, "a"),
                () -> reminders.scheduleAfterCommit("barrel_p2p:own", "a", SOON, "a"),
                () -> reminders.scheduleAfterCommit(TOPIC, "a".repeat(251), SOON, "a"),
                () -> reminders.scheduleAfterCommit(TOPIC, "a", SOON, new byte[Reminder.MAX_PAYLOAD + 1]),
                () -> reminders.scheduleAfterCommit(TOPIC, "a", never, "a"),
                () -> reminders.cancelAfterCommit("", "a"),
                () -> reminders.cancelAfterCommit(TOPIC, "a\n"));

        transaction.executeWithoutResult(status ->
                calls.forEach(call -> assertThatIllegalArgumentException().isThrownBy(call::run)));

        assertThat(output).doesNotContain("The transaction was committed");
    }

    @Test
    void stoppedNodeFailsTheCallAndTheCommit() {
        assertThatIllegalStateException()
                .isThrownBy(() -> transaction.executeWithoutResult(status -> {
                    ledger.write("tea", 7);
                    schedule("a");
                    cluster.stop(cluster.node(0));
                    assertThatIllegalStateException().isThrownBy(() -> reminders.cancel(TOPIC, "b"));
                }))
                .withMessageContaining("Cannot schedule a reminder of the topic");

        assertThat(ledger.read("tea")).isZero();
    }

    @Test
    void failureAfterTheCommitIsLoggedAndDoesNotFailTheTransaction(CapturedOutput output) {
        CompletionStage<Cancelled> stage = transaction.execute(status -> {
            ledger.write("tea", 7);
            after(true, () -> cluster.stop(cluster.node(0)));
            return reminders.cancelAfterCommit(TOPIC, "b");
        });

        assertThat(ledger.read("tea")).isEqualTo(7);
        assertThat(stage).isCompletedExceptionally();
        assertThat(output).contains("was committed, but this node could not cancel the reminder b of the topic unpaid");
    }

    @ParameterizedTest(name = "commits: {0}")
    @ValueSource(booleans = {true, false})
    void plainMethodsFollowTheTransactionAndDoNotWaitForIt(boolean commits) {
        reminders.schedule(TOPIC, "paid", Reminder.in(Duration.ofMinutes(3)), "paid");

        transaction.executeWithoutResult(status -> {
            ledger.write("tea", 7);
            assertThat(reminders.schedule(TOPIC, "placed", NOW, "placed")).isCompleted();
            assertThat(reminders.cancel(TOPIC, "paid")).isCompletedWithValue(Cancelled.WAITING);
            assertThat(firedInTheEnd()).isEmpty();
            if (!commits) {
                status.setRollbackOnly();
            }
        });

        assertThat(firedInTheEnd()).containsExactly(commits ? "placed=7" : "paid=0");
    }

    @Test
    void transactionSeesItsOwnChanges() {
        Reminder later = Reminder.in(Duration.ofDays(1));
        List.of("cancelled", "kept").forEach(name -> reminders.schedule(TOPIC, name, later, name));
        cluster.advance(Duration.ofSeconds(1));

        transaction.executeWithoutResult(status -> {
            reminders.schedule(TOPIC, "a", later, "a");
            reminders.cancel(TOPIC, "cancelled");
            schedule("after the commit");

            assertThat(reminders.find(TOPIC, "a").flatMap(ReminderStatus::next)).isPresent();
            assertThat(reminders.find(TOPIC, "cancelled")).isEmpty();
            assertThat(reminders.list(TOPIC)).map(ReminderStatus::name).containsExactly("a", "kept");
            assertThat(reminders.fireNow(TOPIC, "cancelled")).isCompletedWithValue(false);
            assertThat(reminders.fireNow(TOPIC, "a")).isCompletedWithValue(true);
            assertThat(plain.list(TOPIC)).map(ReminderStatus::name).containsExactly("cancelled", "kept");
            assertThat(firedInTheEnd()).isEmpty();
        });

        assertThat(firedInTheEnd()).containsExactly("a=0", "after the commit=0");
    }

    @Test
    void reminderThatItsTransactionCancelsAgainNeverFires() {
        transaction.executeWithoutResult(status -> {
            reminders.schedule(TOPIC, "a", NOW, "a");
            reminders.cancel(TOPIC, "a");
        });

        assertThat(firedInTheEnd()).isEmpty();
    }

    @ParameterizedTest(name = "in afterCommit: {0}, commits: {1}")
    @CsvSource({"true, true", "false, true", "false, false"})
    void callsAfterTheEndTakeEffectAtOnce(boolean inAfterCommit, boolean commits) {
        List<Object> seen = new ArrayList<>();
        transaction.executeWithoutResult(outer -> {
            after(inAfterCommit, () -> {
                seen.add(reminders.find(TOPIC, "first").isPresent());
                with(TransactionDefinition.PROPAGATION_REQUIRES_NEW).executeWithoutResult(own -> {
                    schedule("rolled back");
                    own.setRollbackOnly();
                });
                transaction.executeWithoutResult(joined -> {
                    schedule("joined").toCompletableFuture().join();
                    seen.add(reminders
                            .cancelAfterCommit(TOPIC, "first")
                            .toCompletableFuture()
                            .join());
                    joined.setRollbackOnly();
                });
            });
            schedule("first");
            if (!commits) {
                outer.setRollbackOnly();
            }
        });
        transaction.executeWithoutResult(next -> {
            schedule("rolled back later");
            next.setRollbackOnly();
        });

        assertThat(seen).containsExactly(commits, commits ? Cancelled.WAITING : Cancelled.NOT_FOUND);
        assertThat(firedInTheEnd()).containsExactly("joined=0");
    }

    @Test
    void methodThatJoinsAFinishedTransactionOfAManagerThatIsNoBeanLosesNothing() {
        TransactionTemplate unseen = new TransactionTemplate(new Ledger());

        unseen.executeWithoutResult(outer -> after(false, () -> unseen.execute(joined -> schedule("joined"))));

        assertThat(firedInTheEnd()).containsExactly("joined=0");
    }

    /** Spring calls a {@code @TransactionalEventListener} in {@code afterCompletion}. */
    private static void after(boolean inAfterCommit, Runnable callback) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                if (inAfterCommit) {
                    callback.run();
                }
            }

            @Override
            public void afterCompletion(int status) {
                if (!inAfterCommit) {
                    callback.run();
                }
            }
        });
    }
}
