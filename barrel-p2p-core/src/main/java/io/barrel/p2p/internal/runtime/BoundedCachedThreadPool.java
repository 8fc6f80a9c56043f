package io.barrel.p2p.internal.runtime;

import io.barrel.p2p.internal.base.concurrent.JoiningThreadPool;
import io.barrel.p2p.internal.base.concurrent.SpinWait;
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
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A cached thread pool with a bound on the tasks that run at once, and a bounded queue for the others. Unlike a fixed pool, it starts a thread only
 * if none is idle, and uses the one that was busy last, whose stack is still in the processor's cache. Any thread.
 */
final class BoundedCachedThreadPool extends AbstractExecutorService {

    /** After so long without a task, a thread ends. */
    private static final long IDLE_SECONDS = 60;

    private final int maxThreads;
    private final int capacity;
    private final ExecutorService threads;
    private final Consumer<BooleanSupplier> spin;
    private final BooleanSupplier hasHandoff = this::hasHandoff;

    /** Also the lock for the fields below. */
    private final Deque<Runnable> queue = new ArrayDeque<>();

    private int running;

    /** Whether a thread without a task spins for the next one. It counts as running. */
    private boolean spinning;

    /** The task for that thread, which reads it without the lock. */
    private volatile @Nullable Runnable handoff;

    /**
     * A pool without threads.
     *
     * @param maxThreads how many tasks may run at once
     * @param capacity how many more may wait
     */
    BoundedCachedThreadPool(int maxThreads, int capacity, ThreadFactory factory) {
        this(maxThreads, capacity, factory, new SpinWait(SpinWait.MAX_NANOS)::until);
    }

    /** The same with another way to spin, which may return before its condition holds. */
    BoundedCachedThreadPool(int maxThreads, int capacity, ThreadFactory factory, Consumer<BooleanSupplier> spin) {
        this.spin = spin;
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
            if (spinning && handoff == null) {
                handoff = task;
                return;
            }
            if (running == maxThreads) {
                queue.add(task);
                return;
            }
            running++;
        }
        try {
            threads.execute(() -> runFrom(task));
        } catch (RejectedExecutionException | OutOfMemoryError e) {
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

    private @Nullable Runnable next() {
        synchronized (queue) {
            if (spinning || !queue.isEmpty()) {
                return take(null);
            }
            spinning = true;
        }
        spin.accept(hasHandoff);
        synchronized (queue) {
            Runnable task = handoff;
            handoff = null;
            spinning = false;
            return take(task);
        }
    }

    private boolean hasHandoff() {
        return handoff != null;
    }

    /** That task, or else the first of the queue; without one, this thread no longer runs. Needs the lock. */
    private @Nullable Runnable take(@Nullable Runnable task) {
        // The interrupt was meant for the previous task. After shutdownNow, no task follows.
        Thread.interrupted();
        Runnable next = task == null ? queue.poll() : task;
        running -= next == null ? 1 : 0;
        return next;
    }

    @Override
    public void shutdown() {
        threads.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        synchronized (queue) {
            if (handoff != null) {
                queue.addFirst(handoff);
                handoff = null;
            }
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
