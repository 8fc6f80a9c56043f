package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.NodeJoined;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.internal.protocol.hyparview.ActiveView.Neighbour;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Disconnect;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.ForwardJoin;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Both views, and every move between them. Only this class adds and removes peers, so it ensures that no peer is in
 * both views, that this node is in neither, and that an event is published for each change.
 */
final class PeerViews {

    /** How long reports of other nodes about a peer that failed too often are ignored. */
    static final long FAILED_QUARANTINE_MILLIS = 60_000;

    private final MembershipContext context;
    private final ContactSearch contacts;
    private final ActiveView active;
    private final PassiveView passive;
    private final DepartedPeers departed = new DepartedPeers();
    private final LostPeers lost = new LostPeers();

    PeerViews(MembershipContext context, ContactSearch contacts) {
        this.context = context;
        this.contacts = contacts;
        this.active = new ActiveView(context.config().activeSize());
        this.passive = new PassiveView(context.config(), context.random());
    }

    /** What happens to a peer that leaves the active view. */
    enum Disposition {
        /** It is healthy: it becomes passive. */
        KEPT,
        /** It failed: it becomes passive, and is not tried for a while. */
        FAILED,
        /** It is removed, and reports of other nodes do not bring it back. */
        GONE
    }

    ActiveView active() {
        return active;
    }

    PassiveView passive() {
        return passive;
    }

    LostPeers lost() {
        return lost;
    }

    /**
     * Adds a peer to the active view, in place of another if it is full; or both agreed on a new edge and it stays.
     *
     * @param newcomer whether it joins the overlay through this node; an evicted peer is then redirected to it
     * @return whether it was not there before
     */
    boolean addActive(Peer peer, long edge, boolean newcomer, long now) {
        Neighbour known = active.get(peer.node());
        if (known != null) {
            known.update(peer, edge);
            return false;
        }
        boolean first = active.isEmpty();
        Neighbour victim = active.isFull() ? active.random(context.random(), node -> false) : null;
        if (victim != null) {
            // The evicted peer becomes a neighbour of the newcomer. Without this, many joins at once separate groups
            // of nodes.
            evict(victim, newcomer ? peer : null, now);
        }
        enter(peer, edge, now);
        if (first) {
            contacts.onJoined(now);
            context.emit(new NodeJoined(peer.node()));
        }
        return true;
    }

    /**
     * Adds a peer to the active view in place of another.
     *
     * @param farther the peer that is replaced
     * @param successor the peer that the replaced one is to link to instead; null if it is to find one itself
     */
    void replaceActive(Neighbour farther, @Nullable Peer successor, Peer peer, long edge, long now) {
        boolean useful =
                successor != null && !successor.node().equals(farther.node()) && !context.isSelf(successor.node());
        evict(farther, useful ? successor : null, now);
        enter(peer, edge, now);
    }

    private void enter(Peer peer, long edge, long now) {
        passive.remove(peer.node());
        departed.remove(peer.node());
        lost.remove(peer.node());
        active.add(peer, edge, now);
        context.emit(new PeerUp(peer.node()));
    }

    private void evict(Neighbour victim, @Nullable Peer successor, long now) {
        if (successor != null) {
            context.send(victim.node(), new ForwardJoin(victim.edge(), successor, 0));
        }
        context.send(victim.node(), new Disconnect(victim.edge(), Disconnect.Reason.DROPPED));
        removeActive(victim, DownReason.DROPPED, Disposition.KEPT, now);
    }

    /** A peer leaves the active view. */
    void removeActive(Neighbour neighbour, DownReason reason, Disposition disposition, long now) {
        active.remove(neighbour);
        if (context.isBanned(neighbour.node())) {
            onDeparted(neighbour.node(), now);
        } else if (disposition == Disposition.KEPT) {
            passive.add(neighbour.peer(), now);
            passive.recordRefusal(neighbour.node(), now);
        } else if (disposition == Disposition.FAILED) {
            passive.resetRefusals();
            onFailed(neighbour.peer(), now, true);
            lost.add(neighbour.peer(), now);
        } else {
            onDeparted(neighbour.node(), now);
        }
        if (active.isEmpty()) {
            contacts.onIsolated(now, passive.size() > 0);
        }
        context.emit(new PeerDown(neighbour.node(), reason));
    }

    /**
     * A peer could not be linked to, or its link failed; after too many failures it is in no view and is remembered as
     * lost.
     */
    void onFailed(Peer peer, long now, boolean evict) {
        if (context.isBanned(peer.node())) {
            onDeparted(peer.node(), now);
            return;
        }
        if (passive.recordFailure(peer, now, evict)) {
            long age = Math.min(
                    FAILED_QUARANTINE_MILLIS, context.config().passiveMaxAge().toMillis());
            departed.add(peer.node(), now + age);
            lost.add(peer, now);
        }
    }

    /** A peer left or was refused: gossip about it is ignored for passive-max-age. */
    void onDeparted(NodeId node, long now) {
        passive.remove(node);
        lost.remove(node);
        departed.add(node, now + context.config().passiveMaxAge().toMillis());
    }

    /** A peer that had gone takes part again. */
    void onReturned(NodeId node) {
        departed.remove(node);
    }

    /** A message of the peer itself arrived over the overlay: it is neither dead nor behind a network partition. */
    void onAlive(NodeId node) {
        lost.remove(node);
    }

    /** Remembers a peer that contacted this node itself, unless it is active. */
    void addPassive(Peer peer, long now) {
        if (!context.isSelf(peer.node()) && !context.isBanned(peer.node()) && !active.contains(peer.node())) {
            passive.add(peer, now);
        }
    }

    /**
     * Remembers peers that other nodes mentioned.
     *
     * @param evictFirst nodes that are removed first when the passive view is full
     */
    void mergeSample(List<Peer> peers, Set<NodeId> evictFirst, long now) {
        for (Peer peer : peers) {
            NodeId node = peer.node();
            boolean unwanted = context.isSelf(node) || context.isBanned(node) || departed.contains(node, now);
            if (!unwanted && !active.contains(node)) {
                passive.onMentioned(peer, now, evictFirst);
            }
        }
    }

    /** A link to the peer is up, and this is the address it advertises now. */
    void onLinked(Peer peer, long now) {
        onAlive(peer.node());
        Neighbour neighbour = active.get(peer.node());
        if (neighbour != null) {
            neighbour.update(peer, neighbour.edge());
        } else {
            passive.onLinked(peer, now);
        }
    }

    /** Empties both views and notifies each active peer that this node leaves. */
    void leave() {
        List<Neighbour> peers = active.all();
        active.clear();
        passive.clear();
        lost.clear();
        for (Neighbour peer : peers) {
            context.send(peer.node(), new Disconnect(peer.edge(), Disconnect.Reason.LEAVING));
        }
        for (Neighbour peer : peers) {
            context.emit(new PeerDown(peer.node(), DownReason.SHUTDOWN));
        }
    }

    @Nullable
    Neighbour neighbourByEdge(NodeId node, long edge) {
        Neighbour neighbour = active.get(node);
        return neighbour != null && neighbour.edge() == edge ? neighbour : null;
    }
}
