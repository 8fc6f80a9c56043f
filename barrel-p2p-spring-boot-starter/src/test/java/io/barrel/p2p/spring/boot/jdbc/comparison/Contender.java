package io.barrel.p2p.spring.boot.jdbc.comparison;

import io.barrel.p2p.spring.boot.jdbc.process.Commands;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** What both applications of {@link DbSchedulerComparison} share: scheduling transactions, and a reminder's work. */
abstract class Contender implements Commands {

    static final String TABLE =
            "create table effect (name text not null, due_millis bigint not null, fired_micros bigint not null)";

    /** The threads of a node that run reminders: the default of db-scheduler. */
    static final int THREADS = 10;

    private static final int SCHEDULING_THREADS = 4;

    private final JdbcTemplate jdbc;
    private final TransactionTemplate transactions;
    private final ExecutorService threads = Executors.newFixedThreadPool(SCHEDULING_THREADS);

    Contender(JdbcTemplate jdbc, TransactionTemplate transactions) {
        this.jdbc = jdbc;
        this.transactions = transactions;
    }

    /** Schedules a reminder in the transaction of the thread. The result completes when nothing remains to be done. */
    abstract CompletionStage<?> schedule(String topic, String name, Instant due, String payload);

    /**
     * Executes {@code schedule <topic> <prefix of names> <count> <due>}, and answers when all is done, with the time of
     * the last commit. Times are in milliseconds since 1970.
     */
    @Override
    public String execute(List<String> words) throws InterruptedException, ExecutionException {
        AtomicInteger remaining = new AtomicInteger(Integer.parseInt(words.get(3)));
        Instant due = Instant.ofEpochMilli(Long.parseLong(words.get(4)));
        Queue<CompletionStage<?>> results = new ConcurrentLinkedQueue<>();
        Callable<Object> work = Executors.callable(() -> {
            for (int i = remaining.getAndDecrement(); i > 0; i = remaining.getAndDecrement()) {
                String name = words.get(2) + "-" + i;
                transactions.executeWithoutResult(
                        transaction -> results.add(schedule(words.get(1), name, due, words.get(4))));
            }
        });
        for (Future<Object> thread : threads.invokeAll(Collections.nCopies(SCHEDULING_THREADS, work))) {
            thread.get();
        }
        long committed = System.currentTimeMillis();
        results.forEach(result -> result.toCompletableFuture().join());
        return String.valueOf(committed);
    }

    /** The work of a reminder, whose payload is its time. */
    final void fire(String name, String payload) {
        long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        jdbc.update("insert into effect values (?, ?, ?)", name, Long.parseLong(payload), now);
    }
}
