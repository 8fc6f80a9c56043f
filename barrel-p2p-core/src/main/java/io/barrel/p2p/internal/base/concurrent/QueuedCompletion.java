package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The completion of a call while it waits for a thread. The call's future shares it with the stages that are derived
 * from it, so that a thread that waits for one of them can run it. It refers to none of these futures before or
 * afterwards. Any thread.
 */
final class QueuedCompletion implements Runnable {

    /** Null while the call is in progress, and when a thread has taken it. */
    private final AtomicReference<@Nullable Runnable> completion = new AtomicReference<>();

    private volatile boolean isTaken;

    void set(Runnable queued) {
        completion.set(queued);
    }

    boolean isTaken() {
        return isTaken;
    }

    boolean isQueued() {
        return completion.get() != null;
    }

    /** Runs the completion, unless another thread has taken it.  */
    @Override
    public void run() {
        Runnable queued = completion.getAndSet(null);
        if (queued != null) {
            isTaken = true;
            queued.run();
        }
    }
}
