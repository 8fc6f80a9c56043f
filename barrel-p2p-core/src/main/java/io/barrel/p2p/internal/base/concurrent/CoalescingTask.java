package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A recurring task that waits in its executor at most once, so that it cannot fill the queue of a thread that hangs.
 * Any thread may submit it; an atomic flag says whether it waits.
 */
public final class CoalescingTask {

    private final Executor executor;
    private final Runnable task;
    private final AtomicBoolean queued = new AtomicBoolean();

    /** Submits nothing yet. */
    public CoalescingTask(Executor executor, Runnable task) {
        this.executor = executor;
        this.task = task;
    }

    /** Submits the task unless it is waiting already. As {@link Tasks#executeOrDrop}, it drops a rejected task. */
    public void submit() {
        if (queued.compareAndSet(false, true) && !Tasks.executeOrDrop(executor, this::run)) {
            queued.set(false);
        }
    }

    private void run() {
        queued.set(false);
        task.run();
    }
}
