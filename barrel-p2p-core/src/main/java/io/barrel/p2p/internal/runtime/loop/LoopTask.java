package io.barrel.p2p.internal.runtime.loop;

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

    /** Completes a future on another thread, soon.  */
    protected final void completeOffLoop(Runnable completion) {
        queue.completions().add(1, index -> completion.run());
    }

    /** As {@link #completeOffLoop(Runnable)}, for so many futures by their indexes. */
    protected final void completeOffLoop(int futures, IntConsumer completions) {
        queue.completions().add(futures, completions);
    }
}
