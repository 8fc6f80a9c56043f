package io.barrel.p2p.internal.state.eviction;

import io.barrel.p2p.cache.CachesEmptied;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.memory.BoundedMap;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the changes of members after which some of their evictions may never arrive, or only late. On the loop. */
final class MemberWatch {

    /** A dead member that is forgotten counts as new when it returns. */
    private static final int MAX_DEAD = 1_024;

    private final Map<NodeId, Long> incarnations = new HashMap<>();
    private final BoundedMap<NodeId, MemberLiveness> dead = new BoundedMap<>(MAX_DEAD);

    /**
     * The roster entry of a member has changed.
     *
     * @param member null if the roster does not know it any more
     * @param unseenBefore a new member that has started before this time, in milliseconds since 1970, may have made
     *     evictions that have expired
     * @return the {@linkplain CachesEmptied#cause cause} for which the caches must be cleared; null if there is none
     */
    @Nullable
    String onChanged(NodeId node, @Nullable MemberLiveness member, long unseenBefore) {
        Long known = incarnations.remove(node);
        MemberLiveness lost = dead.remove(node);
        if (member == null || member.left()) {
            return null;
        } else if (!member.present()) {
            dead.put(node, member);
            return lost == null ? CachesEmptied.CRASHED : null;
        }
        incarnations.put(node, member.incarnation());
        if (known != null) {
            return known == member.incarnation() ? null : CachesEmptied.CRASHED;
        }
        // A silent member may have gone on beyond a network partition, even if it has restarted since.
        boolean wasApart = lost == null
                ? HybridClock.millis(member.incarnation()) <= unseenBefore
                : !lost.ended() || lost.incarnation() == member.incarnation();
        return wasApart ? CachesEmptied.APART : null;
    }
}
