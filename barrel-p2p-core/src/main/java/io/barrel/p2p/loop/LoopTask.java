package io.barrel.p2p.loop;

import org.jspecify.annotations.Nullable;

/**
 * A task that another thread submits to the loop and waits for. It finishes on the loop, or after the loop has
 * terminated.
 */
public abstract class LoopTask implements Runnable {

    /** Links of the list of started, unfinished tasks. Used by the loop only. */
    @Nullable
    LoopTask before;

    @Nullable
    LoopTask after;

    private final Requests requests;
    private boolean ended;

    /** A task that has not begun. */
    protected LoopTask(Requests requests) {
        this.requests = requests;
    }

    /** Fails it because the node stops. It may not have begun. */
    protected abstract void stop();

    /** Whether it has ended. */
    public final boolean isEnded() {
        return ended;
    }

    /** Marks it as done; false if it was already. */
    protected final boolean end() {
        boolean first = !ended;
        ended = true;
        if (first) {
            requests.ended(this);
        }
        return first;
    }

    /**
     * Completes futures on another thread, soon.
     *
     * @param futures how many the completion completes
     */
    protected final void complete(Runnable completion, int futures) {
        requests.complete(completion, futures);
    }
}
