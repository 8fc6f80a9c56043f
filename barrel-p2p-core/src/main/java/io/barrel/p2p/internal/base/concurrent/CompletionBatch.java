package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Completions that one thread runs in their order. Another may take over, so each is taken by an atomic index. */
final class CompletionBatch {

    static final CompletionBatch NONE = new CompletionBatch(0, index -> {}, null);

    /** Runs the completion with that index. */
    final IntConsumer completions;

    /** The callback that may wait for these completions; null if none is known to. */
    final @Nullable Callback owner;

    private final int size;
    private final AtomicInteger taken = new AtomicInteger();

    CompletionBatch(int size, IntConsumer completions, @Nullable Callback owner) {
        this.size = size;
        this.completions = completions;
        this.owner = owner;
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
