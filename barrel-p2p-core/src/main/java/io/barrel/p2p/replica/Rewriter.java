package io.barrel.p2p.replica;

import io.barrel.p2p.shaded.protobuf.ByteString;
import java.util.function.Consumer;

/** Has all entries written to disk again after they were lost there, in slices. */
final class Rewriter {

    /** Time between two slices, in which the loop can do other work. */
    private static final long PAUSE_MILLIS = 10;

    private static final int SLICE = 1_024;

    private final DurableStore store;
    private final Consumer<ReplicaOutput> outputs;
    private ByteString cursor = ByteString.EMPTY;

    Rewriter(DurableStore store, Consumer<ReplicaOutput> outputs) {
        this.store = store;
        this.outputs = outputs;
    }

    /** Writes the first slice. */
    void begin() {
        cursor = ByteString.EMPTY;
        store.history().lost();
        proceed();
    }

    /** Writes the next slice. */
    void proceed() {
        int[] written = {0};
        boolean finished = store.tree.walk(Prefix.ROOT, cursor, entry -> {
            store.history().keeping();
            outputs.accept(new ReplicaOutput.Keep(entry.key(), entry));
            cursor = entry.key();
            return ++written[0] < SLICE;
        });
        if (finished) {
            store.history().rewritten();
        } else {
            outputs.accept(new ReplicaOutput.Schedule(new ReplicaTimer.Rewrite(), PAUSE_MILLIS));
        }
    }
}
