package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks after a delay, on a thread that exists only on demand. Replaces {@code CompletableFuture.delayedExecutor}
 * and {@code orTimeout}, whose thread never ends and pins its first user's class loader. Any thread may call it; its
 * monitor guards the executor.
 */
public final class DelayScheduler {

    private static final long IDLE_MILLIS = 1_000;
    private static final long STOP_MILLIS = 1_000;

    private final JoinableThreads threads;
    private @Nullable ScheduledThreadPoolExecutor executor;

    /** Creates a scheduler without starting its thread. */
    public DelayScheduler(String threadName) {
        this.threads = JoinableThreads.daemons(threadName);
    }

    /** Runs a task after that many milliseconds, unless the result is cancelled or {@link #stop} is called before. */
    public synchronized Future<?> schedule(Runnable task, long millis) {
        if (executor == null) {
            executor = new ScheduledThreadPoolExecutor(1, threads);
            executor.setKeepAliveTime(IDLE_MILLIS, TimeUnit.MILLISECONDS);
            executor.allowCoreThreadTimeOut(true);
            executor.setRemoveOnCancelPolicy(true);
            executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        }
        return executor.schedule(task, millis, TimeUnit.MILLISECONDS);
    }

    /** Cancels pending tasks, and waits at most a second for the thread to end. It may be used again afterwards. */
    public void stop() {
        synchronized (this) {
            if (executor != null) {
                executor.shutdown();
                executor = null;
            }
        }
        threads.join(STOP_MILLIS);
    }
}
