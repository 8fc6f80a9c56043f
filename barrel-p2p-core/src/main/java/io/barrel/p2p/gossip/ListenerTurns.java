package io.barrel.p2p.gossip;

import io.barrel.p2p.memory.FairQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Schedules subscribers on an executor, round-robin by topic, however many subscribers each has. Any thread. */
final class ListenerTurns {

    /** One time slice of a subscriber. */
    interface Turn extends Runnable {

        String topic();

        /** It gets no thread: the node stops, or too many subscribers wait for one. */
        void refused();
    }

    private final Executor executor;

    /** At least as many as the executor has tasks that have not taken one. */
    private final FairQueue<Turn> ready = new FairQueue<>(Turn::topic);

    ListenerTurns(Executor executor) {
        this.executor = executor;
    }

    void add(Turn turn) {
        ready.add(turn);
        try {
            executor.execute(this::runNext);
        } catch (RejectedExecutionException e) {
            // If the task of another has taken it meanwhile, that other one has no task now.
            Turn refused = ready.remove(turn) ? turn : ready.poll();
            if (refused != null) {
                refused.refused();
            }
        }
    }

    private void runNext() {
        Turn next = ready.poll();
        if (next != null) {
            next.run();
        }
    }
}
