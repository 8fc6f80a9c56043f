package io.barrel.p2p.internal.runtime.loop;

import io.barrel.p2p.internal.io.link.Loop;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The queue of calls from other threads to the loop. The loop drains it in batches, so that many tasks need only one
 * wake-up. Futures are completed off the loop. Every future completes, also when the node stops. Any thread adds to the
 * concurrent queue. The list of started tasks is confined to the loop, and after its end to the thread that stops the
 * node.
 */
public final class LoopCallQueue {

    /** Maximum number of tasks in a batch, after which the loop does other work. */
    static final int MAX_BATCH = 1_024;

    /** Maximum duration of a batch, in microseconds. */
    static final int MAX_BATCH_MICROS = 1_000;

    private final Loop loop;
    private final CompletionBatcher completions;
    private final Queue<Runnable> queue = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean drainScheduled = new AtomicBoolean();
    private volatile boolean closed;

    /** Tail of the list of started, unfinished tasks. Used by the loop only. */
    private @Nullable LoopTask tail;

    /** Creates an instance with no requests. */
    public LoopCallQueue(Loop loop, CompletionBatcher completions) {
        this.loop = loop;
        this.completions = completions;
    }

    /**
     * Runs a task on the loop, unless the node stops before. The caller must limit the number of tasks. Any thread;
     * never blocks.
     */
    public void post(Runnable task) {
        queue.add(task);
        if (drainScheduled.compareAndSet(false, true)) {
            scheduleDrain(false);
        }
        if (closed) {
            // close() may have emptied the queue before this task was added.
            reject();
        }
    }

    /**
     * Schedules a drain of the queue.
     *
     * @param later whether to wait until due tasks have run and received packets are read
     */
    private void scheduleDrain(boolean later) {
        try {
            if (later) {
                loop.schedule(this::drain, 0);
            } else {
                loop.execute(this::drain);
            }
        } catch (RejectedExecutionException e) {
            // The loop has ended. The code that ended it fails the requests that had begun.
            closed = true;
            reject();
        } catch (OutOfMemoryError e) {
            // The next task that is posted wakes the loop, which then runs the queued tasks too.
            drainScheduled.set(false);
            throw e;
        }
    }

    /**
     * Submits a task to the loop. Any thread; never blocks.
     *
     * @param limit the limit that the task counts for until the request has ended
     * @param size in bytes
     * @return completes on another thread than the loop
     */
    @SuppressWarnings("FutureReturnValueIgnored") // what ends a request does not fail
    public <T> CompletableFuture<T> submit(InFlightLimit limit, int size, LoopCall.Task<T> task) {
        String rejection = limit.tryAcquire(size);
        if (rejection != null) {
            return LoopCall.failed(task, task.rejectedException(rejection));
        }
        LoopCall<T> request;
        try {
            task.onAdmitted();
            request = new LoopCall<>(this, task, limit, size);
        } catch (RuntimeException | OutOfMemoryError e) {
            limit.release(size);
            throw e;
        }
        CompletableFuture<T> future = request.future();
        if (task.isCancellable()) {
            future.whenComplete((value, failure) -> {
                if (future.isCancelled()) {
                    post(request::onCancelled);
                }
            });
        }
        post(request);
        return awaitable(future);
    }

    /** The future that an application gets, which may wait for it. */
    public <T> CompletableFuture<T> awaitable(CompletableFuture<T> future) {
        return loop.awaitable(future);
    }

    /** Whether tasks wait for the loop. */
    public boolean hasBacklog() {
        return !queue.isEmpty();
    }

    private void drain() {
        drainScheduled.set(false);
        completions.begin();
        try {
            long end = loop.nowMicros() + MAX_BATCH_MICROS;
            Runnable next = queue.poll();
            for (int taken = 1; next != null; taken++) {
                run(next);
                next = taken < MAX_BATCH && loop.nowMicros() < end ? queue.poll() : null;
            }
        } finally {
            completions.end();
            if (!queue.isEmpty() && drainScheduled.compareAndSet(false, true)) {
                scheduleDrain(true);
            }
        }
    }

    private void run(Runnable task) {
        if (closed) {
            reject(task);
        } else if (task instanceof LoopTask awaited) {
            begin(awaited);
        } else {
            task.run();
        }
    }

    /** Starts a task that another thread has submitted. On the loop. */
    public void begin(LoopTask task) {
        task.prev = tail;
        if (tail != null) {
            tail.next = task;
        }
        tail = task;
        task.run();
    }

    /** Removes a task that has ended from the list of started tasks. */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    void unlink(LoopTask task) {
        if (task.next != null) {
            task.next.prev = task.prev;
        } else if (tail == task) {
            tail = task.prev;
        }
        if (task.prev != null) {
            task.prev.next = task.next;
        }
        task.prev = null;
        task.next = null;
    }

    CompletionBatcher completions() {
        return completions;
    }

    /** Fails all open requests, and those that are still to come. On the loop, or after it has ended. */
    public void close() {
        closed = true;
        for (LoopTask task = tail; task != null; task = tail) {
            task.stop();
        }
        reject();
    }

    private void reject() {
        for (Runnable next = queue.poll(); next != null; next = queue.poll()) {
            reject(next);
        }
    }

    private static void reject(Runnable task) {
        if (task instanceof LoopTask awaited) {
            awaited.stop();
        }
    }
}
