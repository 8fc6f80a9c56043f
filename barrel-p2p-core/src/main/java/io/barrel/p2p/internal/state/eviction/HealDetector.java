package io.barrel.p2p.internal.state.eviction;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a network partition has healed which lasted so long that evictions may have expired meanwhile. The
 * returning node need not be a neighbour: when a partition heals, every node sees members return. On the loop.
 */
final class HealDetector {

    private final long thresholdMillis;
    private final Set<NodeId> present = new HashSet<>();

    /** The oldest loss first. */
    private final Map<NodeId, Long> lostAt = new LinkedHashMap<>();

    /** Creates a detector without members. */
    HealDetector(long thresholdMillis) {
        this.thresholdMillis = thresholdMillis;
    }

    /**
     * The roster entry of a member has changed.
     *
     * @param liveness null if the roster does not know it any more
     * @param since from when on this node's caches had nothing outdated, on the monotonic clock as {@code now}
     * @param wall milliseconds since 1970
     * @return whether evictions may have been missed
     */
    boolean onMemberChanged(NodeId node, @Nullable MemberLiveness liveness, long since, long now, long wall) {
        Iterator<Long> losses = lostAt.values().iterator();
        while (losses.hasNext() && now - losses.next() >= thresholdMillis) {
            losses.remove();
        }
        if (liveness == null || !liveness.present()) {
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
        long partitionedMillis = now - Math.max(since, lost == null ? since : lost);
        long age = wall - HybridClock.millis(liveness.incarnation());
        return Math.min(partitionedMillis, age) >= thresholdMillis;
    }
}
