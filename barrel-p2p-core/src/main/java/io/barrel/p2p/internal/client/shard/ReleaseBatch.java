package io.barrel.p2p.internal.client.shard;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.client.Claims;
import java.util.HashMap;
import java.util.Map;

/**
 * Hands over a released partition at once, and those that follow soon after with one claim. A claim for each partition
 * would keep the loops of all nodes busy, and the partitions without an owner meanwhile.
 *
 * <p>Any thread may add a partition, and the loop runs the timer; its monitor guards all its state.
 */
final class ReleaseBatch {

    /** The least time between two claims, in milliseconds. */
    private static final long INTERVAL_MILLIS = 50;

    private final String group;
    private final Claims claims;
    private final Map<Integer, Fence> released = new HashMap<>();
    private boolean throttled;

    ReleaseBatch(String group, Claims claims) {
        this.group = group;
        this.claims = claims;
    }

    /** The listener has finished with a partition. */
    synchronized void add(int partition, Fence fence) {
        released.put(partition, fence);
        if (!throttled) {
            flush();
        }
    }

    /** The node starts. Its stop has handed over what was left, and has dropped the timer. */
    synchronized void clear() {
        throttled = false;
        released.clear();
    }

    private synchronized void flush() {
        throttled = !released.isEmpty();
        if (throttled) {
            claims.released(group, released);
            released.clear();
            claims.schedule(INTERVAL_MILLIS, this::flush);
        }
    }
}
