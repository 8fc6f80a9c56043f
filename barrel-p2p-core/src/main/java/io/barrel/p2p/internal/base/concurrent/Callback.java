package io.barrel.p2p.internal.base.concurrent;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The stages that one completion runs on a thread of a {@link CallbackScheduler}. It owns the calls of the node that
 * they make. It is created only when they make one or wait, and the scheduler's lock guards its mutable fields.
 */
public final class Callback {

    final CallbackWorker worker;

    /** The callback that owns the completed call. It may wait for a stage that this one composes. */
    private final @Nullable Callback parent;

    /** The completions of its calls that were queued while it did not wait. */
    final Queue<CompletionBatch> completions = new ArrayDeque<>(0);

    boolean waiting;

    /** Whether it may wait for a future of the node within a plain {@code CompletableFuture}. */
    volatile boolean converted;

    volatile boolean returned;

    Callback(CallbackWorker worker, @Nullable Callback parent) {
        this.worker = worker;
        this.parent = running(parent);
    }

    /** The callback that this thread is in; null if there is none. */
    public static @Nullable Callback current() {
        return CallbackWorker.currentCallback();
    }

    /** The owner of a call, or else its nearest ancestor, that has not returned; null if there is none. Any thread. */
    public static @Nullable Callback running(@Nullable Callback owner) {
        return owner == null || !owner.returned ? owner : running(owner.parent);
    }

    void onConverted() {
        if (!converted) {
            converted = true;
            worker.scheduler.pollSoon();
        }
    }

    /** False if it waits already. */
    boolean beginWait() {
        if (!worker.scheduler.beginWait(this)) {
            return false;
        }
        converted = false;
        return true;
    }

    void endWait(boolean mayBlock) {
        worker.scheduler.endWait(this, mayBlock);
    }
}
