package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Announcement;
import io.barrel.p2p.wire.NodeId;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Broadcasts that were announced and have not arrived, and the nodes that announced them, in that order. When there are
 * too many, the node that announced most loses its oldest: so a peer that announces broadcasts that do not exist takes
 * no capacity from others.
 */
final class MissingMessages {

    /** How many missing broadcasts are remembered at least. */
    static final int MIN_CAPACITY = 4_096;

    /** How many nodes that announced the same broadcast are remembered: an active view has five. */
    static final int MAX_ANNOUNCERS = 8;

    private final Effects<GossipMessage, GossipTimer, GossipOutput> effects;
    private final long capacity;
    private final Map<MessageId, Map<NodeId, Announcer>> missing = new HashMap<>();
    /** What each node announced, oldest first; without nodes that announced nothing. */
    private final Map<NodeId, Set<MessageId>> announced = new LinkedHashMap<>();

    private static final class Announcer {

        private final int round;
        private boolean grafted;

        Announcer(int round) {
            this.round = round;
        }
    }

    /** Remembers as many as a neighbour with a cache of that size can still send. */
    MissingMessages(long cacheBytes, Effects<GossipMessage, GossipTimer, GossipOutput> effects) {
        this.capacity = Math.max(MIN_CAPACITY, Math.min(SeenIds.MAX_SIZE, cacheBytes / MessageCache.OVERHEAD));
        this.effects = effects;
    }

    /** Whether this is the first announcement of the broadcast. */
    boolean onAnnounced(Announcement announcement, NodeId by) {
        MessageId id = announcement.id();
        boolean first = !missing.containsKey(id);
        Map<NodeId, Announcer> announcers = missing.computeIfAbsent(id, key -> new LinkedHashMap<>());
        Announcer known = announcers.get(by);
        if (known != null && known.grafted) {
            // The announcer still has the broadcast, so its answer was lost or it was too busy. It is asked again,
            // after the other announcers.
            announcers.remove(by);
        }
        if (announcers.size() < MAX_ANNOUNCERS && !announcers.containsKey(by)) {
            announcers.put(by, new Announcer(announcement.round()));
            announced.computeIfAbsent(by, key -> new LinkedHashSet<>()).add(id);
        }
        while (missing.size() > capacity) {
            evictOne();
        }
        return first && missing.containsKey(id);
    }

    private void evictOne() {
        Map.Entry<NodeId, Set<MessageId>> largest = Collections.max(
                announced.entrySet(),
                Comparator.comparingInt(entry -> entry.getValue().size()));
        withdraw(largest.getKey(), largest.getValue().iterator().next());
    }

    /** Removes one announcer of the broadcast; abandons the broadcast if it has no other. */
    private void withdraw(NodeId announcer, MessageId id) {
        Map<NodeId, Announcer> announcers = missing.get(id);
        if (announcers != null && announcers.size() > 1) {
            announcers.remove(announcer);
            unlist(announcer, id);
        } else {
            resolve(id);
        }
    }

    private void unlist(NodeId announcer, MessageId id) {
        announced.computeIfPresent(announcer, (key, ids) -> {
            ids.remove(id);
            return ids.isEmpty() ? null : ids;
        });
    }

    boolean isAnnouncedBy(MessageId id, NodeId peer) {
        Map<NodeId, Announcer> announcers = missing.get(id);
        return announcers != null && announcers.containsKey(peer);
    }

    /** The next node to graft; null if all were tried, and then the broadcast is abandoned. */
    @Nullable
    NodeId nextAnnouncer(MessageId id) {
        Map<NodeId, Announcer> announcers = missing.get(id);
        if (announcers == null) {
            return null;
        }
        for (Map.Entry<NodeId, Announcer> candidate : announcers.entrySet()) {
            if (!candidate.getValue().grafted) {
                candidate.getValue().grafted = true;
                return candidate.getKey();
            }
        }
        remove(id);
        return null;
    }

    /** A lazy neighbour that announced the broadcast with at most that round; null if there is none. */
    @Nullable
    NodeId shorterPath(MessageId id, int round, PushPeers tree) {
        Map<NodeId, Announcer> announcers = missing.get(id);
        if (announcers == null) {
            return null;
        }
        for (Map.Entry<NodeId, Announcer> candidate : announcers.entrySet()) {
            if (candidate.getValue().round <= round && tree.isLazy(candidate.getKey())) {
                return candidate.getKey();
            }
        }
        return null;
    }

    /** The broadcast arrived, or is not waited for any more. */
    void resolve(MessageId id) {
        if (remove(id)) {
            effects.cancel(new GossipTimer.Missing(id));
        }
    }

    private boolean remove(MessageId id) {
        Map<NodeId, Announcer> announcers = missing.remove(id);
        if (announcers == null) {
            return false;
        }
        announcers.keySet().forEach(announcer -> unlist(announcer, id));
        return true;
    }

    /** The peer is no longer a neighbour, so it is not asked. */
    void removePeer(NodeId peer) {
        List.copyOf(announced.getOrDefault(peer, Set.of())).forEach(id -> withdraw(peer, id));
    }

    int size() {
        return missing.size();
    }
}
