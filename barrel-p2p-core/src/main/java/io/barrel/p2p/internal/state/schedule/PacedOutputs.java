package io.barrel.p2p.internal.state.schedule;

import io.barrel.p2p.internal.protocol.replica.ReviewQueue;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Passes on the commands with which a retiring node quits its groups in batches, between which the loop does other
 * work. Each of them hands seats over, and a node may have thousands of groups. On the loop.
 */
final class PacedOutputs {

    private static final int BATCH = 50;

    private final Consumer<StateOutput> outputs;
    private final Deque<StateOutput> backlog = new ArrayDeque<>();
    private int budget = BATCH;

    PacedOutputs(Consumer<StateOutput> outputs) {
        this.outputs = outputs;
    }

    /** Passes an output on after those before it. */
    void add(StateOutput output) {
        backlog.add(output);
        flush();
    }

    void onWakeUp() {
        budget = BATCH;
        flush();
    }

    private void flush() {
        for (; budget > 0 && !backlog.isEmpty(); budget--) {
            outputs.accept(backlog.remove());
        }
    }

    /** When to call {@link #onWakeUp}; {@link Long#MAX_VALUE} if there is no backlog. */
    long nextBatchAt(long now) {
        return backlog.isEmpty() ? Long.MAX_VALUE : now + ReviewQueue.YIELD_MILLIS;
    }
}
