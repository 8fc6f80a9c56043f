package io.barrel.p2p.spring.boot.schedule;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.spy;

import com.zaxxer.hikari.HikariDataSource;
import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.RemindersFullException;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.OutboxTable;
import io.barrel.p2p.spring.boot.internal.jdbc.OutboxTable.Row;
import io.barrel.p2p.spring.boot.internal.jdbc.Schema;
import io.barrel.p2p.spring.boot.internal.outbox.OutboxRelay;
import io.barrel.p2p.spring.boot.internal.outbox.ReminderOutbox;
import io.barrel.p2p.spring.boot.internal.outbox.TransactionalReminders;
import io.barrel.p2p.spring.boot.internal.support.ThreadTransaction;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import io.barrel.p2p.spring.boot.messaging.Ledger;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import io.barrel.p2p.test.TestNode;
import java.sql.Connection;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Two nodes under virtual time, with one database whose pool has auto-commit off. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
class RemindersInOutboxTests {

    private static final String TOPIC = "unpaid";
    private static final Reminder NOW = Reminder.in(Duration.ZERO);
    private static final Reminder SOON = Reminder.in(Duration.ofSeconds(30));
    private static final Reminder REPEATING = Reminder.every(Duration.ofMinutes(1));

    private final InMemoryCluster cluster = TestCluster.inMemory(2);
    private final HikariDataSource pool = new HikariDataSource();
    private final Database database = new Database(pool, () -> null, "p2p_", () -> "shop");
    private final OutboxTable table = new OutboxTable(database, false);
    private final TransactionTemplate transaction = with(TransactionDefinition.PROPAGATION_REQUIRED);
    private final List<String> fired = new CopyOnWriteArrayList<>();
    private final App a = new App(cluster.node(0));
    private final App b = new App(cluster.node(1));

    private final class App {
        final TestNode node;
        final OutboxRelay relay;
        final P2pReminders reminders;

        App(TestNode node) {
            this.node = node;
            this.relay = new OutboxRelay(node.p2p(), table, 0);
            this.reminders = new P2pReminders(
                    following(node, new ReminderOutbox(relay, pool)),
                    (value, type) -> UTF_8.encode(String.valueOf(value)),
                    (payload, type) -> payload,
                    topic -> Optional.empty());
            node.p2p()
                    .reminders()
                    .handle(
                            TOPIC,
                            occurrence ->
                                    fired.add(UTF_8.decode(occurrence.payload()).toString()));
        }

        CompletionStage<Void> schedule(String name) {
            return reminders.scheduleAfterCommit(TOPIC, name, SOON, name);
        }

        CompletionStage<Cancelled> cancel(String name) {
            return reminders.cancelAfterCommit(TOPIC, name);
        }

        /** Commits, and is killed before it can apply anything. */
        void dieAfter(Runnable calls) {
            relay.stop();
            inTransaction(() -> {
                afterCommit(() -> cluster.crash(node));
                calls.run();
            });
        }

        void drain() {
            relay.stop();
            relay.start();
        }

        ReminderStatus status(String name) {
            return reminders.find(TOPIC, name).orElseThrow();
        }
    }

    private static Reminders following(TestNode node, ReminderOutbox outbox) {
        return new TransactionalReminders((RemindersClient) node.p2p().reminders(), outbox);
    }

    @BeforeEach
    void start() {
        pool.setJdbcUrl(TestDatabase.H2.newDatabase());
        pool.setAutoCommit(false);
        new Schema(database).create("p2p_outbox");
        a.relay.start();
        b.relay.start();
        cluster.advance(Duration.ofSeconds(25));
    }

    @AfterEach
    void close() {
        a.relay.stop();
        b.relay.stop();
        cluster.close();
        pool.close();
    }

    private TransactionTemplate with(int propagation) {
        DataSourceTransactionManager manager = new DataSourceTransactionManager(pool);
        ThreadTransaction.postProcessor().postProcessBeforeInitialization(manager, "manager");
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setPropagationBehavior(propagation);
        return template;
    }

    private void inTransaction(Runnable calls) {
        transaction.executeWithoutResult(status -> calls.run());
    }

    private static void beforeCommit(Runnable callback) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                callback.run();
            }
        });
    }

    private static void afterCommit(Runnable callback) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                callback.run();
            }
        });
    }

    /** This is when Spring calls a {@code @TransactionalEventListener}. */
    private static void afterCompletion(Runnable listener) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                listener.run();
            }
        });
    }

    /** Lets virtual time pass, and real time for the threads of the relays. */
    private void until(Callable<Boolean> condition) {
        await().atMost(AWAIT_TIMEOUT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(5))
                .until(() -> {
                    cluster.advance(Duration.ofMillis(500));
                    return condition.call();
                });
    }

    private List<String> firedInTheEnd() {
        cluster.advance(Duration.ofSeconds(50));
        return fired;
    }

    /** What fires when only the rows record the calls. */
    private List<String> firedFromTheRows() {
        b.drain();
        return firedInTheEnd();
    }

    @Test
    void committedReminderFiresAndItsRowIsDeleted() {
        CompletionStage<Void> stage = transaction.execute(status -> {
            CompletionStage<Void> later = a.reminders.scheduleAfterCommit(TOPIC, "a", NOW.onTwoNodes(), "a");
            assertThat(firedInTheEnd()).isEmpty();
            return later;
        });

        assertThat(a.reminders.find(TOPIC, "a")).isPresent();
        assertThat(a.relay.status().pending()).isOne();
        until(() -> a.relay.status().pending() == 0 && !fired.isEmpty());
        assertThat(stage).isCompleted();
        assertThat(table.read(null)).isEmpty();
        assertThat(firedInTheEnd()).containsExactly("a");
    }

    @Test
    void rowThatIsCommittedWhileTheRelayStartsIsDeleted() {
        OutboxTable watched = spy(table);
        OutboxRelay starting = new OutboxRelay(a.node.p2p(), watched, 0);
        ReminderOutbox outbox = new ReminderOutbox(starting, pool);
        willAnswer(call -> {
                    Object page = call.callRealMethod();
                    inTransaction(() -> following(a.node, outbox).schedule(TOPIC, "a", SOON));
                    assertThat(starting.status().pending()).isOne();
                    return page;
                })
                .willCallRealMethod()
                .given(watched)
                .read(null);

        starting.start();
        try {
            until(() -> starting.status().pending() == 0);
            assertThat(table.read(null)).isEmpty();
        } finally {
            starting.stop();
        }
    }

    @Test
    void otherNodeDrainsTheRowsOfOneThatIsKilledAfterTheCommit() {
        b.reminders.schedule(TOPIC, "paid", Reminder.in(Duration.ofHours(1)), "paid");
        a.dieAfter(() -> {
            a.schedule("a");
            a.cancel("paid");
        });

        until(() -> table.read(null).isEmpty() && b.relay.status().recovered() == 2);
        assertThat(b.reminders.find(TOPIC, "paid")).isEmpty();
        assertThat(firedInTheEnd()).containsExactly("a");
    }

    @Test
    void failuresAfterTheCommitAreOneProblem(CapturedOutput output) {
        b.relay.stop();
        cluster.stop(b.node);

        inTransaction(() -> List.of("a", "b")
                .forEach(name -> a.reminders.scheduleAfterCommit(TOPIC, name, SOON.onTwoNodes(), name)));
        cluster.advance(Duration.ofSeconds(20));

        assertThat(a.node.p2p().problems().current())
                .anyMatch(
                        problem -> problem.cause().startsWith("2 failed calls so far. The transaction was committed"));
        assertThat(output).containsOnlyOnce("calls_failing:reminder:" + TOPIC);
    }

    @Test
    void nodeThatStopsAfterTheCommitLogsThatTheRowStays(CapturedOutput output) {
        a.dieAfter(() -> a.schedule("a"));

        assertThat(output).contains("Its row stays in the outbox");
    }

    @Test
    void methodThatJoinsAFinishedTransactionNeedsNoRow() {
        a.relay.stop();

        inTransaction(() -> afterCompletion(() -> inTransaction(() -> {
            a.schedule("joined");
            assertThat(new JdbcTemplate(pool).queryForList("select id from p2p_outbox"))
                    .isEmpty();
        })));

        assertThat(firedInTheEnd()).containsExactly("joined");
    }

    @Test
    void plainMethodsWriteRowsAndDoNotWaitForTheCommit() {
        b.reminders.schedule(TOPIC, "paid", SOON, "paid");
        b.reminders.schedule(TOPIC, "unpaid", SOON, "unpaid");
        cluster.advance(Duration.ofSeconds(1));
        transaction.executeWithoutResult(status -> {
            a.reminders.schedule(TOPIC, "rolled back", SOON, "rolled back");
            a.reminders.cancel(TOPIC, "unpaid");
            status.setRollbackOnly();
        });

        a.dieAfter(() -> {
            assertThat(a.reminders.schedule(TOPIC, "placed", SOON, "placed")).isCompleted();
            assertThat(a.reminders.cancel(TOPIC, "paid")).isCompletedWithValue(Cancelled.WAITING);
        });

        assertThat(firedFromTheRows()).containsExactlyInAnyOrder("unpaid", "placed");
    }

    @Test
    void rollbackLeavesNothing() {
        a.schedule("kept");
        List<CompletionStage<?>> stages = new ArrayList<>();
        transaction.executeWithoutResult(status -> {
            stages.add(a.schedule("rolled back"));
            stages.add(a.cancel("kept"));
            with(TransactionDefinition.PROPAGATION_REQUIRES_NEW).executeWithoutResult(inner -> a.schedule("new"));
            with(TransactionDefinition.PROPAGATION_NESTED).executeWithoutResult(inner -> a.schedule("nested"));
            status.setRollbackOnly();
        });

        assertThat(firedFromTheRows()).containsExactlyInAnyOrder("kept", "new");
        assertThat(stages)
                .hasSize(2)
                .allSatisfy(stage -> assertThatExceptionOfType(CancellationException.class)
                        .isThrownBy(() -> stage.toCompletableFuture().join()));
    }

    @Test
    void transactionThatIsAbortedInALaterCallbackLeavesNothing() {
        inTransaction(() -> {
            a.schedule("a");
            beforeCommit(() -> new JdbcTemplate(pool).execute("rollback"));
        });

        assertThat(firedFromTheRows()).isEmpty();
    }

    @Test
    void savepointsAndCancelledFuturesUndoTheirCalls() {
        transaction.executeWithoutResult(status -> {
            with(TransactionDefinition.PROPAGATION_NESTED).executeWithoutResult(inner -> {
                a.schedule("first");
                inner.setRollbackOnly();
            });
            a.schedule("before");
            Object savepoint = status.createSavepoint();
            a.cancel("before");
            status.rollbackToSavepoint(savepoint);
            new JdbcTemplate(pool).execute((ConnectionCallback<Connection>) connection -> {
                Savepoint unknownToSpring = connection.setSavepoint();
                a.schedule("undone");
                connection.rollback(unknownToSpring);
                return connection;
            });
            a.schedule("withdrawn").toCompletableFuture().cancel(false);
            a.schedule("after");
        });

        assertThat(firedFromTheRows()).containsExactlyInAnyOrder("before", "after");
    }

    @Test
    void callsTakeEffectInTheirOrderAlsoFromCallbacks() {
        CompletionStage<Cancelled> cancelled = transaction.execute(status -> {
            beforeCommit(() -> a.cancel("cancelled by a listener"));
            afterCommit(() -> a.cancel("cancelled after the commit"));
            a.schedule("cancelled by a listener");
            a.schedule("cancelled after the commit");
            a.cancel("scheduled last");
            a.schedule("scheduled last");
            a.schedule("replaced");
            beforeCommit(() -> a.reminders.scheduleAfterCommit(TOPIC, "replaced", SOON, "replacement"));
            afterCommit(() -> a.schedule("scheduled after the commit"));
            a.schedule("cancelled last");
            return a.cancel("cancelled last");
        });

        assertThat(firedFromTheRows())
                .containsExactlyInAnyOrder("scheduled last", "replacement", "scheduled after the commit");
        assertThat(cancelled).isCompletedWithValue(Cancelled.WAITING);
    }

    @Test
    void callFollowsAPlainOneThatTheLoopHasNotSeenYet() {
        inTransaction(() -> {
            a.schedule("a");
            with(TransactionDefinition.PROPAGATION_NOT_SUPPORTED).execute(none -> a.reminders.cancel(TOPIC, "a"));
        });

        assertThat(firedInTheEnd()).containsExactly("a");
    }

    @Test
    void callThatComesTooLateForBeforeCommitHasItsRow() {
        a.dieAfter(() -> beforeCommit(() -> a.schedule("a")));

        assertThat(firedFromTheRows()).containsExactly("a");
    }

    @Test
    void callDuringTheFlushOfEntitiesHasItsRow() {
        a.relay.stop();
        new TransactionTemplate(new FlushingTransactionManager(pool, () -> {
                    a.schedule("from the flush");
                    cluster.crash(a.node);
                }))
                .executeWithoutResult(status -> a.schedule("a"));

        assertThat(firedFromTheRows()).containsExactlyInAnyOrder("a", "from the flush");
    }

    @Test
    void delayAndOrderAreThoseOfTheCommit() {
        inTransaction(() -> {
            a.schedule("a");
            cluster.advance(Duration.ofSeconds(5));
            with(TransactionDefinition.PROPAGATION_REQUIRES_NEW).executeWithoutResult(first -> b.cancel("a"));
            cluster.advance(Duration.ofSeconds(5));
        });

        assertThat(a.status("a").next()).contains(cluster.clock().instant().plusSeconds(30));
        assertThat(firedInTheEnd()).containsExactly("a");
    }

    @Test
    void repeatingReminderKeepsItsProgressUnlessItIsCancelledFirst() {
        a.reminders.schedule(TOPIC, "a", REPEATING, "old");
        assertThat(firedInTheEnd()).containsExactly("old");

        inTransaction(() -> a.reminders.scheduleAfterCommit(TOPIC, "a", REPEATING, "new"));
        assertThat(a.status("a").lastRun()).isPresent();

        inTransaction(() -> {
            a.cancel("a");
            a.reminders.scheduleAfterCommit(TOPIC, "a", REPEATING, "anew");
        });
        assertThat(a.status("a").lastRun()).isEmpty();
        assertThat(firedInTheEnd()).containsExactly("old", "anew");
    }

    @Test
    void writerKeepsTheProgressThatWasMadeDuringItsCommit() {
        a.relay.stop();
        b.relay.stop();
        cluster.stop(b.node);
        a.reminders.schedule(TOPIC, "a", REPEATING, "old");
        inTransaction(() -> {
            a.reminders.scheduleAfterCommit(TOPIC, "a", REPEATING, "new");
            afterCommit(() -> cluster.advance(Duration.ofSeconds(90)));
        });

        assertThat(firedInTheEnd()).containsExactly("old", "new");
    }

    @Test
    void rowsThatAreDrainedAgainChangeNothing() {
        a.relay.stop();
        inTransaction(() -> {
            a.schedule("fires");
            a.schedule("cancelled");
        });
        List<Row> rows = table.read(null);
        a.relay.start();
        b.drain();
        b.cancel("cancelled");
        assertThat(firedInTheEnd()).containsExactly("fires");

        inTransaction(() -> rows.forEach(row -> table.insert(row.entry())));
        a.drain();

        assertThat(firedFromTheRows()).containsExactly("fires");
        assertThat(a.relay.status().recovered()).isZero();
    }

    @Test
    void nothingFiresBeforeTheFirstDrainNorBetweenItsPages() {
        b.relay.stop();
        cluster.stop(b.node);
        a.schedule("paid");
        cluster.advance(Duration.ofSeconds(1));
        a.dieAfter(() -> {
            a.reminders.scheduleAfterCommit(TOPIC, "brief", NOW, "brief");
            for (int i = 0; i < OutboxTable.PAGE; i++) {
                a.cancel("unknown " + i);
            }
            a.cancel("brief");
            a.cancel("paid");
            a.schedule("a");
        });
        cluster.restart(a.node);
        assertThat(firedInTheEnd()).isEmpty();

        a.relay.start();

        assertThat(firedInTheEnd()).containsExactly("a");
    }

    @Test
    void unreadableRowStaysAndBlocksNoOther() {
        a.dieAfter(() -> {
            a.schedule("a");
            new JdbcTemplate(pool).update("insert into p2p_outbox values ('ff', 'shop', X'01', X'02', X'03')");
        });

        until(() -> b.relay.status().skipped() == 1 && table.read(null).size() == 1);
        assertThat(firedInTheEnd()).containsExactly("a");
        assertThat(b.relay.skippedRows()).singleElement().satisfies(problem -> {
            assertThat(problem.cause()).contains("p2p_outbox that cannot be applied: 1. One has the id ff");
            assertThat(problem.fix()).startsWith("Delete a damaged row");
        });
    }

    @Test
    void rowFromAClockThatIsAheadWaitsForItsTime() {
        // It follows the step, because nobody answers.
        cluster.partition(a.node);
        cluster.clock(a.node, Duration.ofMinutes(3));
        cluster.advance(Duration.ofSeconds(31));
        a.dieAfter(() -> a.reminders.scheduleAfterCommit(TOPIC, "a", NOW, "a"));
        b.drain();
        assertThat(b.relay.status().skipped()).isOne();
        assertThat(b.relay.skippedRows())
                .singleElement()
                .matches(problem -> problem.cause().contains("applied: 1"));

        cluster.advance(Duration.ofMinutes(3));

        assertThat(firedFromTheRows()).containsExactly("a");
        assertThat(b.relay.status().skipped()).isZero();
    }

    @Test
    void commitWithAnUnknownResultIsLookedUp() {
        TransactionTemplate lost = new TransactionTemplate(new DataSourceTransactionManager(pool) {
            private static final long serialVersionUID = 1L;

            @Override
            protected void doCommit(DefaultTransactionStatus status) {
                super.doCommit(status);
                throw new TransactionSystemException("the response was lost");
            }
        });
        List<CompletionStage<?>> stages = new ArrayList<>();
        assertThatExceptionOfType(TransactionSystemException.class)
                .isThrownBy(() -> lost.executeWithoutResult(status -> stages.add(a.schedule("a"))));

        until(() -> !fired.isEmpty());
        assertThat(fired).containsExactly("a");
        assertThat(stages.get(0).toCompletableFuture())
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("not known whether");
    }

    @Test
    void futureCompletesAndTheRowIsDeletedLaterIfTheDatabaseFailsAfterTheCommit(CapturedOutput output) {
        CompletionStage<Void> stage = transaction.execute(status -> a.schedule("a"));
        database.autoCommit(jdbc -> jdbc.update("alter table p2p_outbox rename to away"));

        until(() -> a.relay.status().lastFailure() != null && a.relay.problem() != null);
        assertThat(a.relay.problem()).contains("Cannot drain p2p_outbox");
        assertThat(stage).isCompleted();
        assertThat(a.relay.status().pending()).isPositive();

        database.autoCommit(jdbc -> jdbc.update("alter table away rename to p2p_outbox"));
        until(() -> a.relay.status().pending() == 0 && table.read(null).isEmpty());
        until(() -> a.relay.problem() == null);
        assertThat(output).containsOnlyOnce("Cannot drain p2p_outbox");
    }

    @Test
    void otherTransactionsWriteNoRowAndAForeignOneWarnsOnce(CapturedOutput output) {
        TransactionTemplate foreign = new TransactionTemplate(new Ledger());
        TransactionTemplate readOnly = with(TransactionDefinition.PROPAGATION_REQUIRED);
        readOnly.setReadOnly(true);
        JdbcTemplate jdbc = new JdbcTemplate(pool);
        for (TransactionTemplate template : List.of(foreign, foreign, readOnly, readOnly)) {
            template.executeWithoutResult(status -> {
                // Binds a connection to the thread, in any transaction.
                jdbc.execute("select 1");
                a.schedule(template.isReadOnly() ? "read-only" : "foreign");
                assertThat(jdbc.queryForList("select id from p2p_outbox")).isEmpty();
            });
        }

        assertThat(firedInTheEnd()).containsExactlyInAnyOrder("foreign", "read-only");
        assertThat(output).containsOnlyOnce("is not in the outbox").contains("is not a local transaction");
    }

    @Test
    void transactionInATenantsDatabaseWritesNoRowAndWarnsOnce(CapturedOutput output) {
        DriverManagerDataSource routing = new DriverManagerDataSource(pool.getJdbcUrl());
        OutboxTable routed = new OutboxTable(new Database(routing, () -> null, "p2p_", () -> "shop"), false);
        ReminderOutbox outbox = new ReminderOutbox(new OutboxRelay(a.node.p2p(), routed, 0), routing);
        assertThat(routed.read(null)).isEmpty();
        routing.setUrl(TestDatabase.H2.newDatabase());

        for (String name : List.of("a", "b")) {
            new TransactionTemplate(new DataSourceTransactionManager(routing))
                    .executeWithoutResult(status -> following(a.node, outbox).schedule(TOPIC, name, SOON));
        }

        assertThat(output).containsOnlyOnce("is routed to another database");
        assertThat(outbox.problems()).singleElement().asString().contains("DATABASE_ROUTING", "tenant");

        // It was a move.
        new Schema(new Database(routing, () -> null, "p2p_", () -> "shop")).create("p2p_outbox");
        assertThat(routed.read(null)).isEmpty();
        assertThat(outbox.problems()).isEmpty();
    }

    @Test
    void callFollowsTheRollbackOfAnotherDataSourceWithinTheTransaction() {
        TransactionTemplate other = new TransactionTemplate(
                new DataSourceTransactionManager(new DriverManagerDataSource(TestDatabase.H2.newDatabase())));
        inTransaction(() -> other.executeWithoutResult(inner -> {
            a.schedule("a");
            inner.setRollbackOnly();
        }));

        assertThat(firedFromTheRows()).isEmpty();
    }

    @Test
    void fullClusterFailsTheCallButTakesWhatIsCommitted() {
        inTransaction(() -> {
            a.schedule("first");
            a.reminders.scheduleAfterCommit("late", "a", SOON, "a");
            for (int i = 1; i < Reminders.MAX_TOPICS; i++) {
                a.node.p2p().reminders().schedule("topic-" + i, "a", Reminder.in(Duration.ofDays(1)));
            }
            cluster.advance(Duration.ofSeconds(1));
            assertThatExceptionOfType(RemindersFullException.class)
                    .isThrownBy(() -> a.reminders.scheduleAfterCommit("refused", "a", SOON, "a"));
        });
        cluster.advance(Duration.ofSeconds(1));

        assertThat(b.reminders.find("late", "a")).isPresent();
        assertThat(b.reminders.find("refused", "a")).isEmpty();
    }

    @Test
    void transactionThatTimesOutBeforeItsRowsAreUpdatedIsRolledBack() {
        assertThatExceptionOfType(QueryTimeoutException.class)
                .isThrownBy(() -> inTransaction(() -> {
                    a.schedule("a");
                    ((ConnectionHolder) Objects.requireNonNull(TransactionSynchronizationManager.getResource(pool)))
                            .setTimeoutInMillis(-1);
                }));

        assertThat(firedFromTheRows()).isEmpty();
    }

    @Test
    void stoppedNodeFailsTheCallAndTheCommit() {
        assertThatIllegalStateException()
                .isThrownBy(() -> inTransaction(() -> {
                    a.schedule("a");
                    cluster.stop(a.node);
                    assertThatIllegalStateException().isThrownBy(() -> a.cancel("b"));
                }))
                .withMessageContaining("Cannot schedule a reminder of the topic");

        assertThat(table.read(null)).isEmpty();
    }

    @Test
    void callDoesNotWaitForVirtualTime() {
        assertThat(CompletableFuture.supplyAsync(
                        () -> Objects.requireNonNull(transaction.execute(status -> a.schedule("a")))))
                .succeedsWithin(Duration.ofSeconds(30));

        assertThat(firedInTheEnd()).containsExactly("a");
    }
}
