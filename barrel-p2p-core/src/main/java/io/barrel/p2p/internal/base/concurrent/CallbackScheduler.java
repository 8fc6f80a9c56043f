package io.barrel.p2p.internal.base.concurrent;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Completes futures, whose dependent stages are callbacks of the application. {@link #WORKERS} workers drain one queue
 * of batches, and a timer adds workers while completions are overdue. It watches progress, and ignores why a callback
 * blocks. A worker ends when the queue is empty.
 *
 * <p>A blocked callback may wait for a completion that was queued after it. So additional workers take the newest
 * batch and the oldest in turn, and half of the threads are reserved for what arrives once the others are in use. The
 * last quarter of that reserve runs only nested completions: those of calls that a callback in progress has made.
 *
 * <p>Any thread may call it. Its monitor guards the queue and the counts, and is not held during a callback.
 */
public final class CallbackScheduler implements CallSite {

    /** How many callbacks run at once while none is overdue. */
    static final int WORKERS = 4;

    /** How many callbacks may block before only the reserve is left. */
    public static final int MAX_BLOCKED = 256;

    /** The threads that it needs at most. */
    public static final int MAX_THREADS = 2 * MAX_BLOCKED;

    /** A completion is overdue at the second tick that finds it waiting. */
    static final long TICK_MILLIS = 10;

    /** While callbacks do return, workers are added only if fewer are runnable, because those compete for the CPU. */
    private static final int MAX_BUSY = 64;

    private final ExecutorService executor;
    private final ObjLongConsumer<Runnable> timer;

    /** Also has the batches that workers have begun, so that others can take over. */
    private final Deque<CompletionBatch> queue = new ArrayDeque<>();

    /** The batches of the queue that have a nested completion. */
    private final Deque<CompletionBatch> nested = new ArrayDeque<>();

    /** The threads of the workers that were added. */
    private final Set<Thread> added = ConcurrentHashMap.newKeySet();

    private final int maxBlocked;
    private int workers;
    private volatile int limit = WORKERS;
    private long batches;
    private long ticks;

    /** The reserve takes only the batches with this number or a later one. */
    private long reserveFrom;

    private boolean newestFirst;
    private boolean isTicking;
    private boolean isFinished;

    /** Whether a completion has begun since the last tick. */
    private volatile boolean progress;

    /**
     * A scheduler without completions.
     *
     * @param executor runs {@link #MAX_THREADS} tasks at once
     * @param timer runs a task that does not block after so many milliseconds; rejects it after the node's stop
     * @param maxBlocked at most {@link #MAX_BLOCKED}
     */
    public CallbackScheduler(ExecutorService executor, ObjLongConsumer<Runnable> timer, int maxBlocked) {
        this.executor = executor;
        this.timer = timer;
        this.maxBlocked = maxBlocked;
    }

    /** The callback that this thread is in; null if there is none. */
    static RunningTask.@Nullable Call currentCallback() {
        RunningTask task = RunningTask.current();
        RunningTask.Call call = task == null ? null : task.call();
        return call != null && call.site() instanceof CallbackScheduler ? call : null;
    }

    /**
     * Runs so many completions, each once by its index. After {@link #finish}, this thread runs them.
     *
     * @param isNested whether one of them {@linkplain HandoffFuture#isNested is nested}
     */
    public void execute(int size, IntConsumer completions, boolean isNested) {
        CompletionBatch batch;
        boolean isLate;
        synchronized (this) {
            batch = new CompletionBatch(size, completions, batches++, ticks);
            isLate = isFinished;
            if (!isLate) {
                queue.add(batch);
                if (isNested) {
                    oldest(nested);
                    nested.add(batch);
                }
            }
        }
        if (isLate) {
            run(batch);
        } else {
            startWorkers();
        }
    }

    /** Starts as many workers as the limit allows, and the timer if completions still wait. */
    private void startWorkers() {
        for (CompletionBatch batch = takeForNewWorker(); batch != null && start(batch); ) {
            batch = takeForNewWorker();
        }
        if (beginTicking()) {
            Tasks.executeOrDrop(task -> timer.accept(task, TICK_MILLIS), () -> tick(WORKERS));
        }
    }

    private synchronized @Nullable CompletionBatch takeForNewWorker() {
        CompletionBatch batch = workers < limit ? take(workers + 1) : null;
        if (batch != null && ++workers == maxBlocked) {
            reserveFrom = batches;
        }
        return batch;
    }

    /** The next batch for one of so many workers; null if there is none. */
    private @Nullable CompletionBatch take(int among) {
        if (among > 2 * maxBlocked - maxBlocked / 4 && !isFinished) {
            return oldest(nested);
        }
        boolean isReserve = among > maxBlocked;
        newestFirst = isReserve || (among > WORKERS && !newestFirst);
        for (Iterator<CompletionBatch> all = newestFirst ? queue.descendingIterator() : queue.iterator();
                all.hasNext(); ) {
            CompletionBatch batch = all.next();
            if (!batch.hasNext()) {
                all.remove();
            } else if (isReserve && !isFinished && batch.number < reserveFrom) {
                return oldest(nested);
            } else if (!batch.hasWorker || isOverdue(batch)) {
                batch.hasWorker = true;
                return batch;
            }
        }
        return null;
    }

    private boolean isOverdue(CompletionBatch batch) {
        return ticks - batch.queuedAt >= 2;
    }

    private boolean start(CompletionBatch first) {
        try {
            executor.execute(() -> work(first));
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            // The node stops, or there is no memory for a thread. The next tick or the stop runs the batch.
            onWorkerEnded(first);
            return false;
        }
    }

    private void work(CompletionBatch first) {
        CompletionBatch batch = first;
        boolean isAdded = limit > WORKERS;
        try {
            if (isAdded) {
                added.add(Thread.currentThread());
            }
            for (; batch != null; batch = takeOrEnd()) {
                run(batch);
            }
        } finally {
            if (isAdded) {
                added.remove(Thread.currentThread());
            }
            if (batch != null) {
                onWorkerEnded(batch);
                startWorkers();
            }
        }
    }

    private void run(CompletionBatch batch) {
        RunningTask own = RunningTask.current();
        for (int index = batch.next(); index >= 0; index = batch.next()) {
            if (!progress) {
                progress = true;
            }
            RunningTask task = RunningTask.beginCall(own, this);
            try {
                batch.completions.accept(index);
            } finally {
                RunningTask.endCall(task);
            }
        }
    }

    private synchronized @Nullable CompletionBatch takeOrEnd() {
        CompletionBatch next = take(workers);
        if (next == null) {
            onWorkerEnded(null);
        }
        return next;
    }

    /** The limit keeps allowing for the workers that remain, because they may be blocked. */
    private synchronized void onWorkerEnded(@Nullable CompletionBatch unfinished) {
        workers--;
        // Drops the batches that have ended, and with them their results.
        oldest(nested);
        limit = Math.min(limit, workers + WORKERS);
        if (unfinished != null) {
            unfinished.hasWorker = false;
        }
    }

    private synchronized boolean beginTicking() {
        boolean begins = !isTicking && oldest(queue) != null;
        isTicking |= begins;
        return begins;
    }

    /** The oldest batch with a completion that has not begun; null if there is none. */
    private synchronized @Nullable CompletionBatch oldest(Deque<CompletionBatch> among) {
        while (!among.isEmpty() && !among.element().hasNext()) {
            among.remove();
        }
        return among.peek();
    }

    /** @param step how many workers to add at most */
    private void tick(int step) {
        synchronized (this) {
            ticks++;
            isTicking = false;
            CompletionBatch oldest = oldest(queue);
            if (oldest != null && isOverdue(oldest)) {
                int most = !progress || isFinished ? 2 * maxBlocked : isBusy() ? 0 : maxBlocked;
                limit = Math.max(limit, Math.min(workers + step, most));
            }
            progress = false;
        }
        startWorkers();
    }

    private boolean isBusy() {
        return added.stream()
                        .filter(thread -> thread.getState() == Thread.State.RUNNABLE)
                        .count()
                >= MAX_BUSY;
    }

    /**
     * Takes the place of the timer, which has stopped, until all completions have begun or that time has passed. Those
     * that are left wait for a worker to return. To be called before the executor is shut down.
     */
    public void finish(long graceMillis) throws InterruptedException {
        synchronized (this) {
            isFinished = true;
        }
        for (long waited = 0; waited < graceMillis && oldest(queue) != null; waited += TICK_MILLIS) {
            tick(MAX_BUSY);
            if (hasWorkers()) {
                executor.awaitTermination(TICK_MILLIS, TimeUnit.MILLISECONDS);
            } else {
                // No thread can be started.
                for (CompletionBatch batch = oldest(queue); batch != null; batch = oldest(queue)) {
                    run(batch);
                }
            }
        }
    }

    private synchronized boolean hasWorkers() {
        return workers > 0;
    }

    @Override
    public String subject() {
        return "callback:replies";
    }

    @Override
    public String description() {
        return "a callback of a CompletionStage";
    }

    @Override
    public synchronized Backlog backlog(boolean saturated) {
        return Backlog.of(workers >= maxBlocked);
    }
}
