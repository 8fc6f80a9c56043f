package io.barrel.p2p.internal.client.gossip;

import io.barrel.p2p.internal.base.memory.FairQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Schedules subscribers on an executor, round-robin by topic, however many subscribers each has. Any thread. */
final class ListenerScheduler {

    private final Executor executor;

    /** The subscribers' tasks that wait for a thread. The executor has one pending {@link #runNext} for each. */
    private final FairQueue<Subscriber.Task> ready = new FairQueue<>(Subscriber.Task::topic);

    ListenerScheduler(Executor executor) {
        this.executor = executor;
    }

    void add(Subscriber.Task task) {
        ready.add(task);
        try {
            executor.execute(this::runNext);
        } catch (RejectedExecutionException e) {
            // If another runNext has taken this task meanwhile, a different task lacks one and is rejected instead.
            Subscriber.Task rejected = ready.remove(task) ? task : ready.poll();
            if (rejected != null) {
                rejected.onRejected();
            }
        }
    }

    private void runNext() {
        Subscriber.Task next = ready.poll();
        if (next != null) {
            next.run();
        }
    }
}
