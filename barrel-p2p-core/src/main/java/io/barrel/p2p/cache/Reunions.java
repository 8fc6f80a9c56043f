package io.barrel.p2p.cache;

import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.replica.Standing;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a network partition has healed which lasted so long that evictions may have expired meanwhile. The
 * returning node need not be a neighbour: when a partition heals, every node sees members return. On the loop.
 */
final class Reunions {

    private final long longMillis;
    private final Set<NodeId> present = new HashSet<>();
    private final Map<NodeId, Long> lostAt = new HashMap<>();

    /** Creates it without members. */
    Reunions(long longMillis) {
        this.longMillis = longMillis;
    }

    /**
     * The roster entry of a member has changed.
     *
     * @param standing null if the roster does not know it any more
     * @param since from when on this node's caches had nothing outdated, on the monotonic clock as {@code now}
     * @param wall milliseconds since 1970
     * @return whether evictions may have been missed
     */
    boolean changed(NodeId node, @Nullable Standing standing, long since, long now, long wall) {
        lostAt.values().removeIf(lost -> now - lost >= longMillis);
        if (standing == null || !standing.present()) {
            if (present.remove(node)) {
                lostAt.put(node, now);
            }
            return false;
        }
        if (!present.add(node)) {
            return false;
        }
        Long lost = lostAt.remove(node);
        // One that is not in the map was lost long ago, or never known.
        long apart = now - Math.max(since, lost == null ? since : lost);
        long age = wall - HybridClock.millis(standing.incarnation());
        return Math.min(apart, age) >= longMillis;
    }
}
