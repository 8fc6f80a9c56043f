package io.barrel.p2p.internal.runtime.loop;

import io.barrel.p2p.internal.base.concurrent.CallbackScheduler;
import io.barrel.p2p.internal.base.concurrent.HandoffFuture;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A task that another thread submits to the loop and waits for. It finishes on the loop, or after the loop has
 * terminated.
 */
public abstract class LoopTask implements Runnable {

    /** Links of the list of started, unfinished tasks. Used by the loop only. */
    @Nullable
    LoopTask prev;

    @Nullable
    LoopTask next;

    private final LoopCallQueue queue;
    private boolean done;

    /** A task that has not begun. */
    protected LoopTask(LoopCallQueue queue) {
        this.queue = queue;
    }

    /** Fails it because the node stops. It may not have begun. */
    protected abstract void stop();

    /** Whether it has ended. */
    public final boolean isDone() {
        return done;
    }

    /** Marks it as done; false if it was already. */
    protected final boolean markDone() {
        boolean first = !done;
        done = true;
        if (first) {
            queue.unlink(this);
        }
        return first;
    }

    /** Completes a future on another thread, soon. */
    protected final void completeOffLoop(HandoffFuture<?> future, Runnable completion) {
        completeOffLoop(1, index -> completion.run(), future.isNested());
    }

    /** Completes so many futures by their indexes, as {@link CallbackScheduler#execute} does. */
    protected final void completeOffLoop(int futures, IntConsumer completions, boolean isNested) {
        queue.completions().add(futures, completions, isNested);
    }
}
