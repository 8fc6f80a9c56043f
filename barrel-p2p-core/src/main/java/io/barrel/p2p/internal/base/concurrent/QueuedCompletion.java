package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The completion of a call while it waits for a thread. The call's future shares it with the stages that are derived
 * from it, so that a thread that waits for one of them can run it. It refers to none of these futures before or
 * afterwards. Any thread.
 */
final class QueuedCompletion implements Runnable {

    private static final int MAX_DEPTH = 100_000;

    /** Null while the call is in progress, and when a thread has taken it. */
    private final AtomicReference<@Nullable Runnable> completion = new AtomicReference<>();

    /** Of a composed stage: that of the call on which it depends at present; otherwise null. */
    private volatile @Nullable QueuedCompletion delegate;

    void set(Runnable queued) {
        completion.set(queued);
    }

    void delegateTo(@Nullable QueuedCompletion other) {
        delegate = other;
    }

    /** This one or a delegate, if its completion is queued; otherwise null. */
    @Nullable
    QueuedCompletion queued() {
        QueuedCompletion last = this;
        // Bounded, because a stage may be composed of itself.
        for (int depth = 0; depth < MAX_DEPTH; depth++) {
            QueuedCompletion next = last.delegate;
            if (next == null) {
                break;
            }
            last = next;
        }
        return last.completion.get() == null ? null : last;
    }

    /** Runs the completion, unless another thread has taken it.  */
    @Override
    public void run() {
        Runnable queued = completion.getAndSet(null);
        if (queued != null) {

            queued.run();
        }
    }
}
