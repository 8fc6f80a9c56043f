package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.link.Loop;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Runs tasks that block on the disk, and reports a problem while one of them hangs. The task is left alone, because an
 * {@code fsync} cannot be cancelled and may still succeed. Any thread may submit tasks. The disk's thread and the loop
 * share two atomic counters, and the loop writes the volatile result.
 */
public final class DiskWatchdog implements Executor {

    static final Problem HANGING = ProblemCode.STORE_FAILING.error(
            null,
            "The disk has not completed a write for 10 s or more.",
            "Check the volume of the data directory. Waiting writes complete when it recovers.");

    /** As long as the database may take to answer. */
    private static final int LIMIT_SECONDS = 10;

    private static final long TICK_MILLIS = 1_000;

    /** A tick that comes later than this does not count: the JVM has paused, and the task with it. */
    private static final long MAX_LATE_MILLIS = 500;

    private final Executor disk;
    private final Loop loop;
    private final AtomicInteger unfinished = new AtomicInteger();
    private final AtomicInteger waitedSeconds = new AtomicInteger();
    private volatile boolean hanging;

    /** Creates a watchdog for an executor that runs one task at a time. */
    public DiskWatchdog(Executor disk, Loop loop) {
        this.disk = disk;
        this.loop = loop;
    }

    @Override
    public void execute(Runnable task) {
        disk.execute(() -> {
            try {
                task.run();
            } finally {
                unfinished.decrementAndGet();
                reset();
            }
        });
        unfinished.incrementAndGet();
    }

    /** Does not count the time that the current task has taken so far. */
    void reset() {
        waitedSeconds.set(0);
    }

    /**
     * Watches until the loop ends, and calls both functions on it.
     *
     * @param extraSeconds how much longer than the limit the current task may take
     * @param whileHanging runs each second
     */
    public void start(Problems problems, LongSupplier extraSeconds, Runnable whileHanging) {
        problems.check(() -> hanging ? Stream.of(HANGING) : Stream.empty());
        everySecond(() -> {
            long limit = LIMIT_SECONDS + extraSeconds.getAsLong();
            hanging = unfinished.get() > 0 && waitedSeconds.incrementAndGet() > limit;
            if (hanging) {
                // Some checks read the disk, so the next poll may hang too.
                problems.found(HANGING);
                whileHanging.run();
            }
        });
    }

    private void everySecond(Runnable tick) {
        long dueAt = loop.now() + TICK_MILLIS;
        Runnable onTimer = () -> {
            if (loop.now() - dueAt <= MAX_LATE_MILLIS) {
                tick.run();
            }
            everySecond(tick);
        };
        loop.schedule(onTimer, TICK_MILLIS);
    }
}
