package io.barrel.p2p.spring.boot.jdbc.faults;

import com.zaxxer.hikari.HikariDataSource;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.jdbc.faults.Journal.Kind;
import io.barrel.p2p.spring.boot.jdbc.process.Commands;
import io.barrel.p2p.spring.boot.jdbc.process.NodeBeans;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.p2p.store.Synchronization;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** The application of {@link DatabaseFaults}: orders with a reminder each, a map, two jobs and an election. */
@Import(NodeBeans.class)
public final class Shop implements Commands {

    /** An effect has no unique key, so that nothing but the starter prevents a second one. */
    static final String TABLES = """
            create table orders (id text primary key, due timestamptz not null, cancelled boolean not null default false);
            create table effect (kind text not null, subject text not null, process text not null)
            """;

    private static final String GUARANTEES = "barrel.p2p.jdbc.enabled";
    private static final String TOPIC = "orders";

    private final P2pReminders reminders;
    private final ReplicatedMap<String, String> map;
    private final Synchronization synchronization;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transactions;
    private final String process;
    private final boolean guarantees;
    private final Journal journal;
    private final LeadershipSampler sampler;
    private final AtomicInteger runs = new AtomicInteger();

    Shop(
            P2pReminders reminders,
            P2pMaps maps,
            LeaderElection elections,
            Synchronization synchronization,
            JdbcTemplate jdbc,
            TransactionTemplate transactions,
            Environment environment)
            throws IOException {
        this.reminders = reminders;
        this.map = maps.map("prices", String.class, String.class);
        this.synchronization = synchronization;
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.process = environment.getRequiredProperty("process");
        this.guarantees = environment.getRequiredProperty(GUARANTEES, Boolean.class);
        this.journal = new Journal(process);
        CandidacyOptions options = CandidacyOptions.builder()
                .guarantee(guarantees ? Guarantee.EXCLUSIVE : Guarantee.BEST_EFFORT)
                .build();
        this.sampler = new LeadershipSampler(elections.campaign("rollup", options), journal);
    }

    /** Starts one instance. */
    public static void main(String[] arguments) throws IOException {
        Commands.serve(Shop.class, arguments);
    }

    @Override
    public String execute(List<String> words) {
        return switch (words.get(0)) {
            case "order" -> order(words.get(1), Long.parseLong(words.get(2)), Boolean.parseBoolean(words.get(3)));
            case "cancel" -> cancel(words.get(1), Boolean.parseBoolean(words.get(2)));
            case "put" -> acknowledge(map.put(words.get(1), words.get(2)));
            case "remove" -> acknowledge(map.remove(words.get(1)));
            case "entries" -> entries();
            case "leads" -> String.valueOf(sampler.isHeld());
            case "retire-connections" -> retireConnections();
            default -> throw new IllegalArgumentException("No such command: " + words);
        };
    }

    /** As if all connections had reached the pool's maximum lifetime. Those in use stay open until returned. */
    private String retireConnections() {
        ((HikariDataSource) Objects.requireNonNull(jdbc.getDataSource()))
                .getHikariPoolMXBean()
                .softEvictConnections();
        return "";
    }

    private String order(String id, long dueMillis, boolean commit) {
        Reminder reminder = Reminder.at(Instant.ofEpochMilli(dueMillis));
        transact(Halt.ORDER, commit, () -> {
            jdbc.update("insert into orders (id, due) values (?, to_timestamp(? / 1000.0))", id, dueMillis);
            reminders.schedule(TOPIC, id, reminder, id);
        });
        return "";
    }

    private String cancel(String id, boolean commit) {
        transact(Halt.CANCELLATION, commit, () -> {
            jdbc.update("update orders set cancelled = true where id = ?", id);
            reminders.cancelAfterCommit(TOPIC, id);
        });
        return "";
    }

    private static String acknowledge(CompletionStage<?> write) {
        write.toCompletableFuture().join();
        return "";
    }

    private String entries() {
        acknowledge(synchronization.whenSynchronized());
        return map.snapshot().entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(" "));
    }

    private void remind(String order) {
        journal.write(Kind.CALL, order);
        takeEffect(Halt.REMINDER, order);
    }

    private void takeEffect(Halt kind, String subject) {
        transact(kind, true, () -> jdbc.update("insert into effect values (?, ?, ?)", kind.name(), subject, process));
    }

    /** Joins the transaction of the thread or begins one, and keeps it open for a moment, so that faults can hit it. */
    private void transact(Halt halt, boolean commit, Runnable work) {
        transactions.executeWithoutResult(transaction -> {
            halt.ifRequested(journal);
            work.run();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(30));
            if (!commit) {
                transaction.setRollbackOnly();
            }
        });
    }

    /** Works for most of the job's period, and ends when it is interrupted. */
    private void report() throws InterruptedException {
        int run = runs.incrementAndGet();
        for (int step = 0; step < 90; step++) {
            journal.write(Kind.RUN, run);
            Thread.sleep(50);
        }
    }

    @Bean
    @ConditionalOnBooleanProperty(GUARANTEES)
    Guaranteed guaranteed() {
        return new Guaranteed();
    }

    @Bean
    @ConditionalOnBooleanProperty(name = GUARANTEES, havingValue = false)
    BestEffort bestEffort() {
        return new BestEffort();
    }

    final class Guaranteed {

        @ReminderListener(topic = TOPIC, exactlyOnce = true)
        void onReminder(String order) {
            remind(order);
        }

        @P2pScheduled(name = "tick", fixedRate = "1s", exactlyOnce = true)
        void onTick(Occurrence tick) {
            takeEffect(Halt.TICK, tick.id());
        }

        @P2pScheduled(name = "report", fixedRate = "5s", guarantee = Guarantee.EXCLUSIVE)
        void onReport() throws InterruptedException {
            report();
        }
    }

    final class BestEffort {

        @ReminderListener(TOPIC)
        void onReminder(String order) {
            remind(order);
        }

        @P2pScheduled(name = "tick", fixedRate = "1s")
        void onTick(Occurrence tick) {
            takeEffect(Halt.TICK, tick.id());
        }

        @P2pScheduled(name = "report", fixedRate = "5s")
        void onReport() throws InterruptedException {
            report();
        }
    }
}
