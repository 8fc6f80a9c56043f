package io.barrel.p2p.loop;

import io.barrel.p2p.transport.Loop;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The queue of calls from other threads to the loop. The loop drains it in batches, so that many tasks need only one
 * wake-up. Futures are completed off the loop. Every future completes, also when the node stops.
 */
public final class Requests {

    /** Maximum number of tasks in a batch, after which the loop does other work. */
    static final int TURN = 1_024;

    /** Maximum duration of a batch, in microseconds. */
    static final int LONGEST_MICROS = 1_000;

    private final Loop loop;
    private final Completions completions;
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean due = new AtomicBoolean();
    private volatile boolean closed;

    /** Tail of the list of started, unfinished tasks. Used by the loop only. */
    private @Nullable LoopTask open;

    /** Creates an instance with no requests. */
    public Requests(Loop loop, Completions completions) {
        this.loop = loop;
        this.completions = completions;
    }

    /**
     * Runs a task on the loop, unless the node stops before. The caller must limit the number of tasks. Any thread; never
     * blocks.
     */
    public void post(Runnable task) {
        waiting.add(task);
        if (due.compareAndSet(false, true)) {
            wake(false);
        }
        if (closed) {
            // close() may have emptied the queue before this task was added.
            refuse();
        }
    }

    /**
     * Schedules a drain of the queue.
     *
     * @param later whether to wait until due tasks have run and received packets are read
     */
    private void wake(boolean later) {
        try {
            if (later) {
                loop.schedule(this::take, 0);
            } else {
                loop.execute(this::take);
            }
        } catch (RejectedExecutionException e) {
            // The loop has ended. The code that ended it fails the requests that had begun.
            closed = true;
            refuse();
        } catch (OutOfMemoryError e) {
            // The next task wakes the loop, which then takes this one, too.
            due.set(false);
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
    public <T> CompletableFuture<T> submit(Limit limit, int size, Request.Task<T> task) {
        String full = limit.take(size);
        if (full != null) {
            return Request.failed(task, task.refused(full));
        }
        Request<T> request;
        try {
            task.admitted();
            request = new Request<>(this, task, limit, size);
        } catch (RuntimeException | OutOfMemoryError e) {
            limit.giveBack(size);
            throw e;
        }
        CompletableFuture<T> future = request.future();
        if (task.endsWhenCancelled()) {
            future.whenComplete((value, failure) -> {
                if (future.isCancelled()) {
                    post(request::cancelled);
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

    private void take() {
        due.set(false);
        completions.begin();
        try {
            long end = loop.nowMicros() + LONGEST_MICROS;
            Runnable next = waiting.poll();
            for (int taken = 1; next != null; taken++) {
                run(next);
                next = taken < TURN && loop.nowMicros() < end ? waiting.poll() : null;
            }
        } finally {
            completions.end();
            if (!waiting.isEmpty() && due.compareAndSet(false, true)) {
                wake(true);
            }
        }
    }

    private void run(Runnable task) {
        if (closed) {
            refuse(task);
        } else if (task instanceof LoopTask awaited) {
            begin(awaited);
        } else {
            task.run();
        }
    }

    /** Starts a task that another thread has submitted. On the loop. */
    public void begin(LoopTask task) {
        task.before = open;
        if (open != null) {
            open.after = task;
        }
        open = task;
        task.run();
    }

    /** Removes one that has ended. */
    void ended(LoopTask task) {
        if (task.after != null) {
            task.after.before = task.before;
        } else if (open == task) {
            open = task.before;
        }
        if (task.before != null) {
            task.before.after = task.after;
        }
        task.before = null;
        task.after = null;
    }

    /** Completes futures on another thread, soon. */
    void complete(Runnable completion, int futures) {
        if (loop.inLoop()) {
            completions.add(completion, futures);
        } else {
            completions.execute(completion);
        }
    }

    /** Fails all open requests, and those that are still to come. On the loop, or after it has ended. */
    public void close() {
        closed = true;
        for (LoopTask task = open; task != null; task = open) {
            task.stop();
        }
        refuse();
    }

    private void refuse() {
        for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
            refuse(next);
        }
    }

    private static void refuse(Runnable task) {
        if (task instanceof LoopTask awaited) {
            awaited.stop();
        }
    }
}
