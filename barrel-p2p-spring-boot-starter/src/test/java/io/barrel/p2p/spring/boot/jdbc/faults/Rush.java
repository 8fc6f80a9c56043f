package io.barrel.p2p.spring.boot.jdbc.faults;

import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.spring.boot.jdbc.process.Commands;
import io.barrel.p2p.spring.boot.jdbc.process.NodeBeans;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The application of {@link KilledCommitIT}. Writers place and pay orders, and some of their transactions fail. */
@Import(NodeBeans.class)
public final class Rush implements Commands {

    static final String TABLES = """
            create table orders (id text primary key, paid boolean not null default false);
            create table attempt (id text primary key, returned boolean not null default false);
            create table effect (id text not null, existed boolean not null)
            """;

    static final String CONFIRM = "confirm";
    static final String UNPAID = "unpaid";

    private static final int WRITERS = 8;

    /** The order in which the process dies. */
    private static final int LAST = 100;

    /** Where the process dies. All but the last step are those of placing an order. */
    enum Step {
        AFTER_THE_CALL,
        BEFORE_THE_COMMIT,
        BEFORE_THE_UNDO,
        AFTER_THE_COMMIT,
        AFTER_THE_RETURN,
        AFTER_THE_COMMIT_OF_A_PAYMENT
    }

    /** The failure of a transaction, on purpose. */
    private static final class Declined extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final P2pReminders reminders;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transactions;
    private final ThreadLocal<Runnable> lastAction = ThreadLocal.withInitial(() -> () -> {});

    Rush(P2pReminders reminders, JdbcTemplate jdbc, JdbcTransactionManager manager) {
        this.reminders = reminders;
        this.jdbc = jdbc;
        this.transactions = new TransactionTemplate(manager);
        manager.addListener(new TransactionExecutionListener() {
            @Override
            public void beforeCommit(TransactionExecution transaction) {
                lastAction.get().run();
            }
        });
    }

    /** Starts one instance. */
    public static void main(String[] arguments) throws IOException {
        Commands.serve(Rush.class, arguments);
    }

    @Override
    public String execute(List<String> words) {
        if (words.get(0).equals("pending")) {
            return reminders.list(words.get(1)).stream()
                    .filter(reminder ->
                            reminder.next().isPresent() || reminder.runningOn().isPresent())
                    .map(ReminderStatus::name)
                    .collect(Collectors.joining(" "));
        }
        Step step = Step.valueOf(words.get(1));
        AtomicInteger numbers = new AtomicInteger();
        for (int i = 0; i < WRITERS; i++) {
            new Thread(() -> {
                        while (true) {
                            int number = numbers.incrementAndGet();
                            order(step + "-" + number, number, number == LAST ? step : null);
                        }
                    })
                    .start();
        }
        return "";
    }

    private void order(String id, int number, @Nullable Step fatal) {
        Consumer<Step> reach = step -> {
            if (step == fatal) {
                Runtime.getRuntime().halt(Halt.EXIT_CODE);
            }
        };
        jdbc.update("insert into attempt values (?)", id);
        boolean placed = transact(number % 7 == 0, number % 7 == 1 || fatal == Step.BEFORE_THE_UNDO, reach, () -> {
            jdbc.update("insert into orders values (?)", id);
            reminders.schedule(CONFIRM, id, Reminder.in(Duration.ZERO), id);
            reminders.schedule(UNPAID, id, Reminder.in(Duration.ofDays(1)), id);
        });
        if (placed && number % 2 == 0) {
            Consumer<Step> ofPayment =
                    step -> reach.accept(step == Step.AFTER_THE_COMMIT ? Step.AFTER_THE_COMMIT_OF_A_PAYMENT : step);
            transact(number % 3 == 0, number % 11 == 0, ofPayment, () -> {
                jdbc.update("update orders set paid = true where id = ?", id);
                reminders.cancel(UNPAID, id);
            });
        }
        jdbc.update("update attempt set returned = true where id = ?", id);
    }

    /** Returns whether the transaction has committed. */
    private boolean transact(boolean rollsBack, boolean commitFails, Consumer<Step> reach, Runnable work) {
        try {
            transactions.executeWithoutResult(status -> {
                work.run();
                reach.accept(Step.AFTER_THE_CALL);
                if (rollsBack) {
                    throw new Declined();
                }
                watch(commitFails, reach);
            });
        } catch (Declined e) {
            return false;
        }
        reach.accept(Step.AFTER_THE_RETURN);
        return true;
    }

    /** Is called last before the commit, and first after it. */
    private void watch(boolean commitFails, Consumer<Step> reach) {
        lastAction.set(() -> {
            reach.accept(Step.BEFORE_THE_COMMIT);
            if (commitFails) {
                throw new Declined();
            }
        });
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public int getOrder() {
                return HIGHEST_PRECEDENCE;
            }

            @Override
            public void afterCompletion(int status) {
                reach.accept(status == STATUS_COMMITTED ? Step.AFTER_THE_COMMIT : Step.BEFORE_THE_UNDO);
            }
        });
    }

    @ReminderListener(CONFIRM)
    void confirm(String id) {
        jdbc.update("insert into effect values (?, exists (select from orders where id = ?))", id, id);
    }
}
