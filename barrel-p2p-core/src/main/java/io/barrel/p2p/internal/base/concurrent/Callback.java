package io.barrel.p2p.internal.base.concurrent;

import java.util.ArrayList;
import java.util.List;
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
    final List<CompletionBatch> completions = new ArrayList<>(0);

    boolean waiting;

    /** Whether it may wait for a future of the node within a plain {@code CompletableFuture}. */
    volatile boolean converted;

    volatile boolean returned;

    Callback(CallbackWorker worker, @Nullable Callback parent) {
        this.worker = worker;
        this.parent = parent == null ? null : parent.running();
    }

    /** The callback that this thread is in; null if there is none. */
    public static @Nullable Callback current() {
        return CallbackWorker.currentCallback();
    }

    /** This callback, or else its nearest ancestor, that has not returned; null if there is none. Any thread. */
    @Nullable
    Callback running() {
        return !returned ? this : parent == null ? null : parent.running();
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
