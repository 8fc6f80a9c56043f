package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Completions that one thread runs in their order. Others may take over, so each is taken by an atomic index. */
final class CompletionBatch {

    /** Runs the completion with that index. */
    final IntConsumer completions;

    /** How many batches were queued before it. */
    final long number;

    /** The scheduler's tick at which it was queued. */
    final long queuedAt;

    /** Guarded by the scheduler. */
    boolean hasWorker;

    private final int size;
    private final AtomicInteger taken = new AtomicInteger();

    CompletionBatch(int size, IntConsumer completions, long number, long queuedAt) {
        this.size = size;
        this.completions = completions;
        this.number = number;
        this.queuedAt = queuedAt;
    }

    boolean hasNext() {
        return taken.get() < size;
    }

    /** Takes the next completion, and returns its index; -1 if none is left. */
    int next() {
        int index = taken.getAndIncrement();
        return index < size ? index : -1;
    }
}
