package io.barrel.p2p.gossip;

import io.barrel.p2p.gossip.GossipMessage.Announcement;
import io.barrel.p2p.gossip.GossipMessage.IHave;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The lazy queue of Plumtree: batches the announcements to each peer, for a moment or until a message is full. */
final class Announcements {

    private final long delayMillis;
    private final Effects<GossipMessage, GossipTimer, GossipOutput> effects;
    private final Map<NodeId, Map<MessageId, Announcement>> waiting = new LinkedHashMap<>();
    private boolean scheduled;

    Announcements(long delayMillis, Effects<GossipMessage, GossipTimer, GossipOutput> effects) {
        this.delayMillis = delayMillis;
        this.effects = effects;
    }

    void add(NodeId peer, Announcement announcement) {
        Map<MessageId, Announcement> toPeer = waiting.computeIfAbsent(peer, key -> new LinkedHashMap<>());
        toPeer.put(announcement.id(), announcement);
        if (toPeer.size() >= GossipMessage.MAX_IDS) {
            waiting.remove(peer);
            send(peer, toPeer);
        } else if (!scheduled) {
            scheduled = true;
            effects.schedule(new GossipTimer.Flush(), delayMillis);
        }
    }

    /** The peer has the broadcast, so it need not be announced to it. */
    void drop(NodeId peer, MessageId id) {
        Map<MessageId, Announcement> toPeer = waiting.get(peer);
        if (toPeer != null) {
            toPeer.remove(id);
        }
    }

    void forget(NodeId peer) {
        waiting.remove(peer);
    }

    /** The timer fired: sends everything. */
    void flush() {
        scheduled = false;
        waiting.forEach((peer, toPeer) -> {
            if (!toPeer.isEmpty()) {
                send(peer, toPeer);
            }
        });
        waiting.clear();
    }

    private void send(NodeId peer, Map<MessageId, Announcement> announcements) {
        List<Announcement> all = new ArrayList<>(announcements.values());
        effects.send(peer, new IHave(all));
    }
}
