package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Announcement;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.IHave;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** The lazy queue of Plumtree: batches the announcements to each peer, for a moment or until a message is full. */
final class LazyPushQueue {

    private final GossipTimer timer;
    private final long delayMillis;
    private final Effects<GossipMessage, GossipTimer, GossipOutput> effects;
    private final Map<NodeId, Map<MessageId, Announcement>> queued = new LinkedHashMap<>();
    private long scheduledMillis = Long.MAX_VALUE;

    LazyPushQueue(GossipTimer timer, long delayMillis, Effects<GossipMessage, GossipTimer, GossipOutput> effects) {
        this.timer = timer;
        this.delayMillis = delayMillis;
        this.effects = effects;
    }

    void add(NodeId peer, Announcement announcement) {
        add(peer, announcement, delayMillis);
    }

    void add(NodeId peer, Announcement announcement, long maxDelayMillis) {
        Map<MessageId, Announcement> toPeer = queued.computeIfAbsent(peer, key -> new LinkedHashMap<>());
        toPeer.put(announcement.id(), announcement);
        if (toPeer.size() >= GossipMessage.MAX_IDS) {
            queued.remove(peer);
            send(peer, toPeer);
        } else if (maxDelayMillis < scheduledMillis) {
            scheduledMillis = maxDelayMillis;
            effects.schedule(timer, maxDelayMillis);
        }
    }

    /** The peer has the broadcast, so it need not be announced to it. */
    void drop(NodeId peer, MessageId id) {
        Map<MessageId, Announcement> toPeer = queued.get(peer);
        if (toPeer != null) {
            toPeer.remove(id);
        }
    }

    /** The broadcasts that wait to be announced to the peer, oldest first. */
    List<MessageId> queuedFor(NodeId peer) {
        return List.copyOf(queued.getOrDefault(peer, Map.of()).keySet());
    }

    void removePeer(NodeId peer) {
        queued.remove(peer);
    }

    /** Removes everything without sending it. */
    void drainTo(BiConsumer<NodeId, Announcement> target) {
        queued.forEach((peer, toPeer) -> toPeer.values().forEach(announcement -> target.accept(peer, announcement)));
        queued.clear();
    }

    /** Sends everything. */
    void flush() {
        scheduledMillis = Long.MAX_VALUE;
        queued.forEach((peer, toPeer) -> {
            if (!toPeer.isEmpty()) {
                send(peer, toPeer);
            }
        });
        queued.clear();
    }

    private void send(NodeId peer, Map<MessageId, Announcement> announcements) {
        List<Announcement> all = new ArrayList<>(announcements.values());
        effects.send(peer, new IHave(all));
    }
}
