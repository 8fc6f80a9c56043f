package io.barrel.p2p.internal.runtime.loop;

import io.barrel.p2p.internal.io.link.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

/**
 * Completes futures off the loop, because their dependent stages are application code. The completions caused by one
 * frame are batched, because waking a thread for each costs more than the completion. Every future is completed: later
 * if the executor is saturated or there is no memory for a thread, or on the calling thread after shutdown. The open
 * batch is confined to the loop, and the {@code -replies} threads run the closed ones. Any thread may add to the
 * concurrent queue of rejected batches.
 */
public final class CompletionBatcher {

    /** How many futures one thread completes one after the other. The stages of one can delay only so many others. */
    public static final int BATCH = 64;

    private static final long RETRY_MILLIS = 5;

    private final ExecutorService executor;
    private final Loop loop;

    /** Batches that the executor rejected, to be retried. */
    private final Queue<Runnable> rejected = new ConcurrentLinkedQueue<>();

    private List<Runnable> pending = new ArrayList<>();

    /** How many futures they complete. */
    private int futures;

    private int depth;

    /** Completes futures on that executor. Rejected tasks are retried a little later from the loop. */
    public CompletionBatcher(ExecutorService executor, Loop loop) {
        this.executor = executor;
        this.loop = loop;
    }

    /** Batches completions until the matching {@link #end}. Calls may be nested. On the loop. */
    public void begin() {
        depth++;
    }

    /** Flushes the batch, unless an outer {@link #begin} is still open. On the loop. */
    public void end() {
        if (--depth == 0) {
            flush();
        }
    }

    /** Completes that many futures at the end of the current batch at the latest. On the loop. */
    void add(Runnable completion, int completed) {
        if (depth == 0) {
            execute(completion);
            return;
        }
        pending.add(completion);
        futures += completed;
        if (futures >= BATCH) {
            flush();
        }
    }

    private void flush() {
        if (pending.isEmpty()) {
            return;
        }
        List<Runnable> batch = pending;
        pending = new ArrayList<>();
        futures = 0;
        execute(() -> batch.forEach(Runnable::run));
    }

    /** Passes completions to the executor. Any thread. */
    void execute(Runnable batch) {
        try {
            executor.execute(batch);
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            retryLater(batch);
        }
    }

    private void retryLater(Runnable batch) {
        rejected.add(batch);
        if (!executor.isShutdown()) {
            try {
                loop.schedule(this::retry, RETRY_MILLIS);
                return;
            } catch (RejectedExecutionException e) {
                // The loop has ended, so this thread may block.
            }
        }
        finish();
    }

    private void retry() {
        Runnable batch = rejected.poll();
        if (batch != null) {
            execute(batch);
        }
    }

    /** Runs rejected completions on this thread. To be called after the loop has ended, when nothing retries them. */
    public void finish() {
        for (Runnable batch = rejected.poll(); batch != null; batch = rejected.poll()) {
            batch.run();
        }
    }
}
