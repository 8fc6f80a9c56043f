package io.barrel.p2p.internal.runtime.loop;

import io.barrel.p2p.internal.base.concurrent.CallbackScheduler;
import io.barrel.p2p.internal.io.link.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Completes futures off the loop, because their dependent stages are application code. The completions caused by one
 * frame are batched, because waking a thread for each costs more than the completion. The open batch is confined to
 * the loop, and the {@link CallbackScheduler} runs the closed ones on the {@code -replies} threads.
 */
public final class CompletionBatcher {

    /** How many futures one thread completes one after the other. The stages of one can delay only so many others. */
    public static final int BATCH = 64;

    private final CallbackScheduler scheduler;
    private final Loop loop;

    /** The completions of the open batch. Each takes its index in that batch. */
    private List<@Nullable IntConsumer> pending = new ArrayList<>();

    private int depth;

    /** Completes futures on that executor, which has {@link CallbackScheduler#MAX_THREADS} threads. */
    public CompletionBatcher(ExecutorService executor, Loop loop) {
        this.scheduler = new CallbackScheduler(executor, loop::schedule, loop.maxBlockedCallbacks());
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

    /**
     * Runs at most {@link #BATCH} completions by their indexes, at the end of the current batch at the latest.
     * Nested ones are a batch of their own. Any thread.
     */
    void add(int size, IntConsumer completions, boolean isNested) {
        if (isNested || !loop.inLoop()) {
            scheduler.execute(size, completions, isNested);
            return;
        }
        if (pending.size() + size > BATCH) {
            flush();
        }
        if (pending.isEmpty() && (depth == 0 || size == BATCH)) {
            scheduler.execute(size, completions, false);
            return;
        }

        int first = pending.size();
        IntConsumer shifted = index -> completions.accept(index - first);
        for (int i = 0; i < size; i++) {
            pending.add(shifted);
        }
        if (pending.size() == BATCH) {
            flush();
        }
    }

    private void flush() {
        if (!pending.isEmpty()) {
            List<@Nullable IntConsumer> batch = pending;
            pending = new ArrayList<>();
            // Removed as they run, so that a callback that waits retains no other's reply.
            scheduler.execute(
                    batch.size(),
                    index -> Objects.requireNonNull(batch.set(index, null)).accept(index),
                    false);
        }
    }

    /** As {@link CallbackScheduler#finish}. An interrupt ends the wait, and stays set. */
    public void finish(long graceMillis) {
        try {
            scheduler.finish(graceMillis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
