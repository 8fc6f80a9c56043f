package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;

/** Writes all entries to disk again after they were lost there, in slices. */
final class DiskRewriter {

    /** Time between two slices, in which the loop can do other work. */
    private static final long PAUSE_MILLIS = 10;

    private static final int SLICE = 1_024;

    private final DurableEntryTable table;
    private final Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects;
    private ByteString cursor = ByteString.EMPTY;

    DiskRewriter(DurableEntryTable table, Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects) {
        this.table = table;
        this.effects = effects;
    }

    /** Writes the first slice. */
    void begin() {
        cursor = ByteString.EMPTY;
        table.history().onDiskLost();
        writeNextSlice();
    }

    /** Writes the next slice. */
    void writeNextSlice() {
        int[] written = {0};
        boolean finished = table.tree.walk(HashPrefix.ROOT, cursor, entry -> {
            table.history().beforeWrite();
            effects.emit(new ReplicaOutput.Keep(entry.key(), entry));
            cursor = entry.key();
            return ++written[0] < SLICE;
        });
        if (finished) {
            table.history().onRewritten();
        } else {
            effects.schedule(new ReplicaTimer.Rewrite(), PAUSE_MILLIS);
        }
    }
}
