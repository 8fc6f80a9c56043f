package io.barrel.p2p.internal.client.shard;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.client.Claims;
import java.util.HashMap;
import java.util.Map;

/**
 * Hands over partitions that are released at about the same time with one claim. A claim for each partition would keep
 * the loops of all nodes busy, and the partitions without an owner meanwhile. Any thread.
 */
final class ReleaseBatch {

    /** How long the first partition waits for others. */
    private static final long DELAY_MILLIS = 50;

    private final String group;
    private final Claims claims;
    private final Map<Integer, Fence> released = new HashMap<>();

    ReleaseBatch(String group, Claims claims) {
        this.group = group;
        this.claims = claims;
    }

    /** The listener has finished with a partition. */
    synchronized void add(int partition, Fence fence) {
        if (released.isEmpty()) {
            claims.schedule(DELAY_MILLIS, this::flush);
        }
        released.put(partition, fence);
    }

    /** The node starts. Its stop has handed over what was left, and has dropped the timer. */
    synchronized void clear() {
        released.clear();
    }

    private synchronized void flush() {
        claims.released(group, released);
        released.clear();
    }
}
