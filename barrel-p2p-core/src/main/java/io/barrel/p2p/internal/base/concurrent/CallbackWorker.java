package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A task of a {@link CallbackScheduler}, which runs batches of completions while it gets any. The scheduler's timers
 * read its volatile fields.
 */
final class CallbackWorker implements Runnable, CallSite {

    private static final ThreadLocal<@Nullable CallbackWorker> current = new ThreadLocal<>();

    final CallbackScheduler scheduler;

    volatile CompletionBatch batch;

    /** The current callback; null until that needs an identity. */
    volatile @Nullable Callback callback;

    /** The batch that it had at the scheduler's last check. Guarded by the scheduler's lock. */
    @Nullable
    CompletionBatch checkedBatch;

    /** Whether a poll may have found the current callback waiting. Written before the poll reads that callback. */
    volatile boolean polled;

    private volatile @Nullable Thread thread;

    CallbackWorker(CallbackScheduler scheduler, CompletionBatch first) {
        this.scheduler = scheduler;
        this.batch = first;
    }

    static @Nullable Callback currentCallback() {
        CallbackWorker worker = current.get();
        if (worker == null) {
            return null;
        }
        if (worker.callback == null) {
            worker.callback = new Callback(worker, worker.batch.owner);
        }
        return worker.callback;
    }

    @Override
    public void run() {
        // In a simulation, tasks run within each other.
        CallbackWorker enclosing = current.get();
        current.set(this);
        thread = Thread.currentThread();
        boolean ended = false;
        try {
            while (!ended) {
                runBatch();
                ended = !scheduler.onBatchEnded(this, true);
            }
        } finally {
            current.set(enclosing);
            if (!ended) {
                scheduler.onBatchEnded(this, false);
            }
        }
    }

    private void runBatch() {
        CompletionBatch running = batch;
        RunningTask own = RunningTask.current();
        for (int index = running.next(); index >= 0; index = running.next()) {
            RunningTask task = RunningTask.beginCall(own, this);
            try {
                running.completions.accept(index);
            } finally {
                RunningTask.endCall(task);
                endCallback();
            }
            if (scheduler.mustYield()) {
                return;
            }
        }
    }

    private void endCallback() {
        Callback ended = callback;
        if (ended != null) {
            callback = null;
            ended.onReturned();
            if (polled) {
                polled = false;
                scheduler.endWait(ended, false);
            }
        }
    }

    /** Whether its thread waits for a monitor or a lock, other than that one. */
    boolean isBlockedOnLock(ReentrantLock except) {
        Thread running = thread;
        return running != null
                && (running.getState() == Thread.State.BLOCKED
                        || (isParkedOn(ReentrantLock.class) && !except.hasQueuedThread(running)));
    }

    /** Whether its thread waits in {@code join} or {@code get} of a {@link CompletableFuture}. */
    boolean isWaitingForFuture() {
        return isParkedOn(CompletableFuture.class);
    }

    private boolean isParkedOn(Class<?> type) {
        Thread running = thread;
        Object blocker = running == null ? null : LockSupport.getBlocker(running);
        return blocker != null && blocker.getClass().getNestHost() == type;
    }

    @Override
    public String subject() {
        return "callback:replies";
    }

    @Override
    public String description() {
        return "a callback of a CompletionStage";
    }

    @Override
    public Backlog backlog(boolean saturated) {
        return Backlog.of(scheduler.isHoldingUpOthers(this));
    }
}
