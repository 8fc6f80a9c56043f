package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.internal.base.memory.LruMap;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Peers that were lost without a graceful leave, oldest first. They may be dead, or alive behind a network partition.
 * One of them is dialled periodically, even long after both sides have removed each other from their views.
 */
final class LostPeers {

    /**
     * How many are remembered. Beyond that the oldest is forgotten: each node remembers others, and one link joins both
     * sides.
     */
    static final int MAX_SIZE = 256;

    /** How long a peer is remembered: one day, after which an operator will have dealt with it. */
    static final long RETENTION_MILLIS = 24 * 3_600_000L;

    private final Map<NodeId, Lost> lost = new LruMap<>(MAX_SIZE);

    private record Lost(Peer peer, long since) {}

    void add(Peer peer, long now) {
        lost.put(peer.node(), new Lost(peer, now));
    }

    /** The peer is alive, or announced that it leaves. */
    void remove(NodeId node) {
        lost.remove(node);
    }

    boolean contains(NodeId node) {
        return lost.containsKey(node);
    }

    int size() {
        return lost.size();
    }

    void clear() {
        lost.clear();
    }

    /** A random peer among those that are not excluded, each with the same probability; null if there is none. */
    @Nullable
    Peer pickRandom(RandomGenerator random, Predicate<NodeId> excluded, long now) {
        expire(now);
        List<Peer> choice = new ArrayList<>(lost.size());
        for (Lost entry : lost.values()) {
            if (!excluded.test(entry.peer.node())) {
                choice.add(entry.peer);
            }
        }
        return choice.isEmpty() ? null : choice.get(random.nextInt(choice.size()));
    }

    private void expire(long now) {
        Iterator<Lost> eldest = lost.values().iterator();
        while (eldest.hasNext() && now - eldest.next().since >= RETENTION_MILLIS) {
            eldest.remove();
        }
    }
}
