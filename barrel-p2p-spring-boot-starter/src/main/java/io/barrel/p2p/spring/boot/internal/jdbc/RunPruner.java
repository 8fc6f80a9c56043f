package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.DataAccessException;

/**
 * Deletes the expired rows of {@code p2p_run} on a thread of its own: at the start, so that short-lived pods do it too,
 * and then once an hour. The thread is never interrupted, because that would close the file of an embedded H2. Spring's
 * lifecycle starts and stops it under the monitor, which that thread never takes.
 */
public final class RunPruner implements SmartLifecycle {

    private static final Duration PERIOD = Duration.ofHours(1);
    private static final Duration RETRY = Duration.ofMinutes(1);

    /** The pause between two batches, so that the application's statements come first. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** How long a stop waits for a statement, so that the pool is not closed under it. */
    private static final long STOP_MILLIS = 2_000;

    private final RunRecords records;
    private final Problems problems;
    private @Nullable Worker worker;

    private record Worker(Thread thread, CountDownLatch stopped) {}

    /** Creates a pruner, which deletes nothing before its start. */
    public RunPruner(RunRecords records, Problems problems) {
        this.records = records;
        this.problems = problems;
    }

    @Override
    public synchronized void start() {
        CountDownLatch stopped = new CountDownLatch(1);
        Thread thread = new Thread(() -> run(stopped), "barrel-p2p-jdbc-pruning");
        thread.setDaemon(true);
        thread.start();
        worker = new Worker(thread, stopped);
    }

    private void run(CountDownLatch stopped) {
        try {
            Duration wait;
            do {
                wait = prune();
            } while (!stopped.await(wait.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Deletes one batch of expired rows, and returns how long to wait before the next. */
    private Duration prune() {
        try {
            boolean more = records.prune();
            problems.clear(ProblemCode.DATABASE_FAILING, "p2p_run");
            return more ? PAUSE : PERIOD;
        } catch (DataAccessException e) {
            problems.raise(ProblemCode.DATABASE_FAILING.warning(
                    "p2p_run",
                    "Expired records of runs cannot be deleted: " + e.getMostSpecificCause(),
                    "Check the database, and grant DELETE on that table. The node retries each minute."));
            return RETRY;
        }
    }

    @Override
    public synchronized void stop() {
        Worker last = worker;
        worker = null;
        if (last == null) {
            return;
        }
        last.stopped().countDown();
        try {
            last.thread().join(STOP_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return worker != null;
    }

    /** Stops after the node, whose phase is far greater, so that it never delays the hand-over. */
    @Override
    public int getPhase() {
        return 0;
    }
}
