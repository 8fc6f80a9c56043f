package io.barrel.p2p.map;

import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaOutput;
import io.barrel.p2p.shaded.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Passes on the outputs of a part, but collects entries for a moment if others were broadcast just before. So many
 * writes need few broadcasts. Called on the loop.
 */
final class Bundle implements Consumer<PartOutput> {

    /** The shortest time between two broadcasts, which is the longest that an entry waits. */
    static final long PAUSE_MILLIS = 20;

    private final Consumer<PartOutput> outputs;
    private final Map<ByteString, ReplicaEntry> waiting = new LinkedHashMap<>();
    private long next = Long.MIN_VALUE;

    Bundle(Consumer<PartOutput> outputs) {
        this.outputs = outputs;
    }

    @Override
    public void accept(PartOutput output) {
        if (output instanceof ReplicaOutput.Broadcast broadcast) {
            broadcast.entries().forEach(entry -> waiting.put(entry.key(), entry));
        } else {
            outputs.accept(output);
        }
    }

    /**
     * Broadcasts the collected entries, if the last broadcast was long enough ago.
     *
     * @return when to call this again; {@link Long#MAX_VALUE} if no entry waits
     */
    long flush(long now) {
        if (waiting.isEmpty()) {
            return Long.MAX_VALUE;
        }
        if (now < next) {
            return next;
        }
        next = now + PAUSE_MILLIS;
        flush();
        return Long.MAX_VALUE;
    }

    /** Broadcasts the collected entries at once. */
    void flush() {
        ReplicaOutput.Broadcast.of(waiting.values()).forEach(outputs);
        waiting.clear();
    }
}
