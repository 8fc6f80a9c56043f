package io.barrel.p2p.internal.base.concurrent;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Completions that one thread runs in their order. Another may take over, so each is taken by an atomic index. */
final class CompletionBatch {

    static final CompletionBatch NONE = new CompletionBatch(List.of(), null);

    /** The callback that may wait for these completions; null if none is known to. */
    final @Nullable Callback owner;

    private final List<@Nullable Runnable> completions;
    private final AtomicInteger taken = new AtomicInteger();

    /** Takes the list over. */
    CompletionBatch(List<@Nullable Runnable> completions, @Nullable Callback owner) {
        this.completions = completions;
        this.owner = owner;
    }

    boolean hasNext() {
        return taken.get() < completions.size();
    }

    /** Removes the next completion, so that a callback that waits retains no other's reply; null if none is left. */
    @Nullable
    Runnable next() {
        int index = taken.getAndIncrement();
        return index < completions.size() ? completions.set(index, null) : null;
    }
}
