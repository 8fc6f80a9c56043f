package io.barrel.p2p.spring.boot.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.schedule.NotCopiedException;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.RemindersFullException;
import io.barrel.p2p.spring.boot.internal.outbox.TransactionalReminders;
import io.barrel.p2p.spring.boot.internal.support.ThreadTransaction;
import io.barrel.p2p.spring.boot.messaging.Ledger;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import io.barrel.p2p.test.TestNode;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** What happens during the commit of a transaction that has no outbox, on two nodes under virtual time. */
class RemindersWithoutOutboxTests {

    private static final String TOPIC = "unpaid";
    private static final Duration LONG = Duration.ofMinutes(2);

    @AutoClose
    private final InMemoryCluster cluster = TestCluster.inMemory(2);

    private final TestNode node = cluster.node(0);
    private final Reminders reminders =
            new TransactionalReminders((RemindersClient) node.p2p().reminders(), null);
    private final Reminders other = cluster.node(1).p2p().reminders();
    private final Ledger ledger = new Ledger();
    private final TransactionTemplate transaction = new TransactionTemplate(ledger);
    private final List<String> fired = new CopyOnWriteArrayList<>();

    @BeforeEach
    void handle() {
        ThreadTransaction.postProcessor().postProcessBeforeInitialization(ledger, "ledger");
        for (Reminders each : List.of(reminders, other)) {
            each.handle(TOPIC, due -> fired.add(UTF_8.decode(due.payload()).toString()));
        }
        cluster.advance(Duration.ofSeconds(25));
    }

    private static Reminder in(Duration delay, String payload) {
        return Reminder.in(delay).payload(payload.getBytes(UTF_8));
    }

    private List<String> firedInTheEnd() {
        cluster.advance(LONG);
        return fired;
    }

    /** Schedules the reminder {@code a}, and runs an action while the database commits. */
    private void commit(Reminder reminder, Runnable lastAction) {
        ledger.onCommit(() -> {
            ledger.onCommit(() -> {});
            lastAction.run();
        });
        transaction.executeWithoutResult(status -> reminders.schedule(TOPIC, "a", reminder));
    }

    private void failCommit(Reminder reminder, Runnable lastAction) {
        assertThatIllegalStateException()
                .isThrownBy(() -> commit(reminder, () -> {
                    lastAction.run();
                    throw new IllegalStateException("a constraint is violated");
                }))
                .withMessage("a constraint is violated");
    }

    @ParameterizedTest(name = "{0} s after the name was last used")
    @ValueSource(ints = {-1, 1, 4_000})
    void newReminderSurvivesACrashDuringTheCommit(int seconds) {
        if (seconds >= 0) {
            other.schedule(TOPIC, "a", in(Duration.ZERO, "former"));
            cluster.advance(Duration.ofSeconds(seconds));
            assertThat(fired.remove("former")).isTrue();
        }
        cluster.stop(cluster.node(1));

        commit(in(Duration.ZERO, "a"), () -> cluster.crash(node));
        cluster.restart(node);

        assertThat(firedInTheEnd()).containsExactly("a");
    }

    @Test
    void reminderOfACallFromTheCommitSurvivesACrashToo() {
        ledger.onCommit(() -> {
            reminders.schedule(TOPIC, "a", in(Duration.ZERO, "a"));
            cluster.crash(node);
        });
        transaction.executeWithoutResult(status -> ledger.write("tea", 7));
        cluster.restart(node);

        assertThat(firedInTheEnd()).containsExactly("a");
    }

    @Test
    void repeatingReminderInDoubtGoesOnOnAnotherNode() {
        commit(Reminder.every(Duration.ofSeconds(10)), () -> {
            cluster.advance(Duration.ofSeconds(1));
            cluster.crash(node);
        });

        assertThat(firedInTheEnd()).hasSizeGreaterThan(5);
        assertThat(other.find(TOPIC, "a").orElseThrow().next()).isPresent();
    }

    @Test
    void replacementAndCancellationAreStoredWhenTheCommitReturns() {
        cluster.stop(cluster.node(1));
        reminders.schedule(TOPIC, "a", in(Duration.ofSeconds(30), "old"));
        reminders.schedule(TOPIC, "b", in(Duration.ofSeconds(30), "cancelled"));

        transaction.executeWithoutResult(status -> {
            reminders.schedule(TOPIC, "a", in(Duration.ofSeconds(30), "new"));
            reminders.cancel(TOPIC, "b");
        });
        cluster.crash(node);
        cluster.restart(node);

        assertThat(firedInTheEnd()).containsExactly("new");
    }

    @ParameterizedTest(name = "due in {0} s")
    @ValueSource(ints = {0, 45})
    void slowCommitKeepsTheReminderBack(int seconds) {
        commit(
                in(Duration.ofSeconds(seconds), "a"),
                () -> assertThat(firedInTheEnd()).isEmpty());

        cluster.advance(Duration.ofSeconds(1));
        assertThat(fired).containsExactly("a");
        assertThat(firedInTheEnd()).containsExactly("a");
    }

    @Test
    void failedCommitIsUndoneOnDisk() {
        cluster.stop(cluster.node(1));

        failCommit(in(Duration.ZERO, "a"), () -> cluster.advance(LONG));
        cluster.crash(node);
        cluster.restart(node);

        assertThat(firedInTheEnd()).isEmpty();
        assertThat(reminders.find(TOPIC, "a")).isEmpty();
    }

    @Test
    void failedCommitLeavesAPendingReminderAlone() {
        reminders.schedule(TOPIC, "a", in(Duration.ofSeconds(30), "old"));

        failCommit(in(Duration.ZERO, "new"), () -> cluster.advance(Duration.ofSeconds(1)));

        assertThat(firedInTheEnd()).containsExactly("old");
    }

    @ParameterizedTest(name = "the name was used before: {0}")
    @ValueSource(booleans = {false, true})
    void undoLosesToAnEarlierWriteThatItsNodeHasNotSeen(boolean used) {
        if (used) {
            other.cancel(TOPIC, "a");
            cluster.advance(Duration.ofSeconds(1));
        }
        cluster.partition(node);
        other.schedule(TOPIC, "a", in(Duration.ofMinutes(10), "other"));
        cluster.advance(LONG);

        failCommit(in(Duration.ZERO, "undone"), () -> {});
        cluster.heal();

        cluster.advance(Duration.ofMinutes(8));
        assertThat(firedInTheEnd()).containsExactly("other");
    }

    @Test
    void undoLosesToAWriteDuringTheCommit() {
        failCommit(in(Duration.ZERO, "undone"), () -> other.schedule(TOPIC, "a", in(Duration.ofSeconds(30), "other")));

        assertThat(firedInTheEnd()).containsExactly("other");
    }

    /** Another transaction may read the committed order, and cancel its reminder, before this node has released it. */
    @Test
    void releaseLosesToALaterCancellation() {
        commit(in(Duration.ofSeconds(30), "a"), () -> {
            cluster.advance(Duration.ofMillis(5));
            other.cancel(TOPIC, "a");
        });

        assertThat(firedInTheEnd()).isEmpty();
    }

    @Test
    void commitWithAnUnknownResultKeepsData() {
        reminders.schedule(TOPIC, "b", in(Duration.ofSeconds(10), "not cancelled"));
        ledger.fail();

        assertThatExceptionOfType(TransactionSystemException.class)
                .isThrownBy(() -> transaction.executeWithoutResult(status -> {
                    reminders.schedule(TOPIC, "a", in(Duration.ZERO, "in doubt"));
                    reminders.cancel(TOPIC, "b");
                }));

        assertThat(firedInTheEnd()).containsExactly("not cancelled", "in doubt");
    }

    @ParameterizedTest(name = "SQL state {0}")
    @CsvSource({"23505, false", "40001, false", "P0001, false", "40003, true", "08006, true"})
    void commitThatTheDatabaseHasRefusedIsNotInDoubt(String state, boolean fires) {
        assertThatExceptionOfType(TransactionSystemException.class)
                .isThrownBy(() -> commit(in(Duration.ZERO, "a"), () -> {
                    throw new TransactionSystemException("JDBC commit failed", new SQLException("refused", state));
                }));

        assertThat(firedInTheEnd()).hasSize(fires ? 1 : 0);
    }

    @Test
    void repeatingReminderDoesNotInheritTheHoldOfAnotherCaller() {
        Reminder repeating = Reminder.every(Duration.ofSeconds(1));
        failCommit(repeating, () -> {
            cluster.advance(Duration.ofMillis(100));
            other.schedule(TOPIC, "a", repeating);
        });

        cluster.advance(Duration.ofSeconds(5));

        assertThat(fired).hasSizeGreaterThan(3);
    }

    @Test
    void stageOfAReminderForTwoNodesFailsWithoutASecond() {
        Reminder copied = in(Duration.ofSeconds(30), "a").onTwoNodes();
        transaction.executeWithoutResult(status ->
                reminders.schedule(TOPIC, "a", copied).toCompletableFuture().join());
        cluster.stop(cluster.node(1));

        transaction.executeWithoutResult(status -> assertThatExceptionOfType(CompletionException.class)
                .isThrownBy(reminders.schedule(TOPIC, "b", copied).toCompletableFuture()::join)
                .withCauseInstanceOf(NotCopiedException.class));

        assertThat(firedInTheEnd()).hasSize(2);
    }

    /** JPA takes the lock of a row when it flushes, within the commit. */
    @Test
    void transactionThatWaitsInItsFlushAppliesLast() {
        inHibernate(() -> reminders.schedule(TOPIC, "a", in(Duration.ofSeconds(30), "a")), () -> {
            cluster.advance(Duration.ofMillis(5));
            other.cancel(TOPIC, "a");
            cluster.advance(Duration.ofMillis(5));
        });

        assertThat(firedInTheEnd()).containsExactly("a");
    }

    @Test
    void callsOfEntityListenersAreStoredTogetherAfterTheFlush() {
        Reminders stored = node.p2p().reminders();
        inHibernate(() -> {}, () -> {
            List.of("a", "b").forEach(name -> reminders.schedule(TOPIC, name, in(Duration.ZERO, name)));
            assertThat(stored.list(TOPIC)).isEmpty();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public int getOrder() {
                    return HIGHEST_PRECEDENCE;
                }

                @Override
                public void afterCommit() {
                    cluster.crash(node);
                }
            });
        });
        cluster.restart(node);

        assertThat(firedInTheEnd()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void failureAfterTheFlushKeepsItsClass() {
        assertThatIllegalStateException()
                .isThrownBy(() -> inHibernate(() -> reminders.cancel(TOPIC, "a"), () -> cluster.stop(node)))
                .withMessageContaining("this node has stopped");
    }

    private static void inHibernate(Runnable calls, Runnable flush) {
        HibernateLikeManager manager = new HibernateLikeManager(flush);
        ThreadTransaction.postProcessor().postProcessBeforeInitialization(manager, "manager");
        new TransactionTemplate(manager).executeWithoutResult(status -> calls.run());
    }

    @Test
    void commitFailsIfItsRemindersExceedALimit() {
        assertThatExceptionOfType(RemindersFullException.class)
                .isThrownBy(() -> transaction.executeWithoutResult(status -> {
                    ledger.write("tea", 7);
                    for (int i = 0; i < Reminders.MAX_TOPICS; i++) {
                        reminders.schedule("topic-" + i, "a", in(Duration.ofDays(1), "a"));
                    }
                }));

        assertThat(ledger.read("tea")).isZero();
        assertThat(reminders.topics()).allMatch(topic -> reminders.list(topic).isEmpty());
    }

    @Test
    void commitOnAnInterruptedThreadSucceeds() {
        transaction.executeWithoutResult(status -> {
            reminders.schedule(TOPIC, "a", in(Duration.ZERO, "a"));
            Thread.currentThread().interrupt();
        });

        assertThat(Thread.interrupted()).isTrue();
        assertThat(firedInTheEnd()).containsExactly("a");
    }

    @Test
    void otherThreadsDoNotWaitForVirtualTime() {
        assertThat(CompletableFuture.runAsync(() -> {
                    commit(in(Duration.ofSeconds(1), "replaced"), () -> {});
                    commit(in(Duration.ofSeconds(1), "a"), () -> {});
                }))
                .succeedsWithin(Duration.ofSeconds(30));

        assertThat(firedInTheEnd()).containsExactly("a");
    }
}
