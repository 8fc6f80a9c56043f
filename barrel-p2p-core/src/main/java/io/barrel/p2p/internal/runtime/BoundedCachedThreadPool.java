package io.barrel.p2p.internal.runtime;

import io.barrel.p2p.internal.base.concurrent.JoiningThreadPool;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A cached thread pool with a bound on concurrent tasks, and a bounded queue for the others. Unlike a fixed pool, it
 * starts a thread only if none is idle, and uses the last busy one, whose stack is still in the CPU cache. Any thread
 * may call it; the monitor of the queue guards the queue and the number of threads in use.
 */
final class BoundedCachedThreadPool extends AbstractExecutorService {

    /** After so long without a task, a thread ends. */
    private static final long IDLE_SECONDS = 60;

    private final int maxThreads;
    private final int capacity;
    private final ExecutorService threads;

    /** Also the lock for {@link #running}. */
    private final Deque<Runnable> queue = new ArrayDeque<>();

    private int running;

    /**
     * A pool without threads.
     *
     * @param maxThreads how many tasks may run at once
     * @param capacity how many more may wait
     */
    BoundedCachedThreadPool(int maxThreads, int capacity, ThreadFactory factory) {
        this.maxThreads = maxThreads;
        this.capacity = capacity;
        this.threads = new JoiningThreadPool(
                0, Integer.MAX_VALUE, Duration.ofSeconds(IDLE_SECONDS), new SynchronousQueue<>(), factory);
    }

    @Override
    public void execute(Runnable task) {
        synchronized (queue) {
            if (isShutdown() || queue.size() == capacity) {
                throw new RejectedExecutionException(
                        isShutdown() ? "the threads have ended" : capacity + " tasks are already queued");
            }
            if (running == maxThreads) {
                queue.add(task);
                return;
            }
            if (++running == maxThreads) {
                // Under the lock, so that tasks are queued only behind a thread that has started.
                start(task);
                return;
            }
        }
        start(task);
    }

    /** Passes a task to a thread, which {@link #running} counts already. */
    private void start(Runnable task) {
        try {
            threads.execute(() -> runFrom(task));
        } catch (RuntimeException | Error e) {
            synchronized (queue) {
                running--;
            }
            throw e;
        }
    }

    /**
     * Runs a task and then the queued ones. A failure goes to the thread's uncaught exception handler, and the others
     * still run.
     */
    private void runFrom(Runnable first) {
        for (Runnable task = first; task != null; task = next()) {
            try {
                task.run();
            } catch (Throwable e) {
                Thread self = Thread.currentThread();
                self.getUncaughtExceptionHandler().uncaughtException(self, e);
            }
        }
    }

    /** The first task of the queue; without one, this thread no longer runs. */
    private @Nullable Runnable next() {
        synchronized (queue) {
            // The interrupt was meant for the previous task. After shutdownNow, no task follows.
            Thread.interrupted();
            Runnable next = queue.poll();
            running -= next == null ? 1 : 0;
            return next;
        }
    }

    @Override
    public void shutdown() {
        threads.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        synchronized (queue) {
            List<Runnable> pending = List.copyOf(queue);
            queue.clear();
            threads.shutdownNow();
            return pending;
        }
    }

    @Override
    public boolean isShutdown() {
        return threads.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return threads.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return threads.awaitTermination(timeout, unit);
    }
}
