package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The completion of a call while it waits for a thread. The call's future shares it with the stages that are derived
 * from it, so that a thread that waits for one of them can run it. It refers to none of these futures before or
 * afterwards. Any thread.
 */
final class QueuedCompletion implements Runnable {

    private static final Runnable TAKEN = () -> {};

    /** Null while the call is in progress. */
    private final AtomicReference<@Nullable Runnable> completion = new AtomicReference<>();

    void set(Runnable queued) {
        completion.set(queued);
    }

    boolean isTaken() {
        return completion.get() == TAKEN;
    }

    boolean isQueued() {
        return completion.get() != null && !isTaken();
    }

    /** Runs the completion, unless another thread has taken it. Afterwards, none can be taken. */
    @Override
    public void run() {
        Runnable queued = completion.getAndSet(TAKEN);
        if (queued != null) {
            queued.run();
        }
    }
}
