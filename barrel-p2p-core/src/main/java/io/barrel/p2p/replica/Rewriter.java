package io.barrel.p2p.replica;

import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.shaded.protobuf.ByteString;

/** Writes all entries to disk again after they were lost there, in slices. */
final class Rewriter {

    /** Time between two slices, in which the loop can do other work. */
    private static final long PAUSE_MILLIS = 10;

    private static final int SLICE = 1_024;

    private final DurableStore store;
    private final Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects;
    private ByteString cursor = ByteString.EMPTY;

    Rewriter(DurableStore store, Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects) {
        this.store = store;
        this.effects = effects;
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
            effects.emit(new ReplicaOutput.Keep(entry.key(), entry));
            cursor = entry.key();
            return ++written[0] < SLICE;
        });
        if (finished) {
            store.history().rewritten();
        } else {
            effects.schedule(new ReplicaTimer.Rewrite(), PAUSE_MILLIS);
        }
    }
}
