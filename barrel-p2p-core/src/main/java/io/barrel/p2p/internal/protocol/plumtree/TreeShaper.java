package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Announcement;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Graft;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Prune;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Push;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Decides which edges are eager (docs/contributing/protocol.md, sections 6.3 and 6.5). In doubt an edge is eager: a
 * cycle costs duplicates until it is pruned, whereas a divided tree delays broadcasts by the graft timeout.
 */
final class TreeShaper {

    private final PushPeers tree;
    private final MessageCache cache;
    private final MissingMessages missing;
    private final int threshold;
    private final Consumer<NodeId> pushQueued;
    private final Effects<GossipMessage, GossipTimer, GossipOutput> effects;
    private final PruneArbiter arbiter = new PruneArbiter();

    /** When this node has sent a neighbour a PRUNE that it has not taken back. The edge may be eager here again. */
    private final Map<NodeId, Long> prunedAt = new HashMap<>();

    /** When this node has last sent a neighbour an empty GRAFT that changed the edge. */
    private final Map<NodeId, Long> graftedAt = new HashMap<>();

    /**
     * Changes the edges of that tree.
     *
     * @param threshold how many hops a lazy edge must save to replace an eager one
     * @param pushQueued sends a peer in full the broadcasts that wait to be announced to it
     */
    TreeShaper(
            PushPeers tree,
            MessageCache cache,
            MissingMessages missing,
            int threshold,
            Consumer<NodeId> pushQueued,
            Effects<GossipMessage, GossipTimer, GossipOutput> effects) {
        this.tree = tree;
        this.cache = cache;
        this.missing = missing;
        this.threshold = threshold;
        this.pushQueued = pushQueued;
        this.effects = effects;
    }

    /** If a new broadcast takes the right to prune from a concurrent one, this node undoes its recent prunes. */
    void onNewBroadcast(Push push, long now) {
        if (!push.isOfMesh() && arbiter.consider(push.origin(), push.id(), now)) {
            List.copyOf(tree.peers()).stream()
                    .filter(peer -> isRecent(prunedAt, peer, now))
                    .forEach(peer -> graft(peer, now));
        }
    }

    private static boolean isRecent(Map<NodeId, Long> times, NodeId peer, long now) {
        return times.getOrDefault(peer, Long.MIN_VALUE) > now - PruneArbiter.CONCURRENT_MILLIS;
    }

    void onDuplicate(NodeId from, Push push, long now) {
        if (push.mesh() == 0 && tree.contains(from) && arbiter.mayPrune(push.id())) {
            prune(from, now);
        }
    }

    /** Makes the edge eager over which a broadcast came, unless a lazy one is much shorter. */
    void onFirstCopy(NodeId from, Push push, long now) {
        onNewBroadcast(push, now);
        if (push.mesh() != 0 || !tree.contains(from)) {
            // Later broadcasts will not take this path, so the duplicates of this one show no cycle.
            arbiter.revoke(push.id());
            return;
        }
        NodeId shorter = missing.size() == 1 && arbiter.mayPrune(push.id())
                ? missing.shorterPath(push.id(), push.round() - threshold, tree)
                : null;
        if (shorter == null) {
            tree.makeEager(from);
        } else {
            swap(from, shorter, now);
        }
    }

    /**
     * Announcements are delayed, so one may come after the broadcast itself. A shorter path can show then too, not only
     * in the order of the paper. The round of the copy that came from the parent was one less than what is passed on.
     */
    void onLateAnnouncement(NodeId from, Announcement announcement, long now) {
        MessageCache.CachedPush cached = cache.get(announcement.id());
        NodeId parent = cached == null ? null : cached.from();
        if (cached != null
                && parent != null
                && missing.size() == 0
                && tree.isLazy(from)
                && tree.isEager(parent)
                && cached.push().round() - 1 - announcement.round() >= threshold
                && arbiter.mayPrune(announcement.id())) {
            swap(parent, from, now);
        }
    }

    /** Replaces an eager edge. No other broadcast may be missing, because the longer path might be bringing it. */
    private void swap(NodeId longer, NodeId shorter, long now) {
        graft(shorter, now);
        if (tree.isEager(longer)) {
            prune(longer, now);
        }
    }

    /** A neighbour or its link is new. It announces earlier broadcasts, whose rounds say nothing of today's tree. */
    void onLinked() {
        arbiter.revokeAll();
    }

    /** The first copy of a broadcast may have come from that peer, so its duplicates show no cycle any more. */
    void removePeer(NodeId peer) {
        arbiter.revokeAll();
        tree.remove(peer);
        prunedAt.remove(peer);
        graftedAt.remove(peer);
    }

    /**
     * The tree may be divided at this node, so each neighbour gets an empty GRAFT. Each GRAFT makes one more edge
     * eager, and those edges hardly ever all stay within one part of the tree.
     */
    void reconnect(long now) {
        List.copyOf(tree.peers()).forEach(peer -> graft(peer, now));
    }

    /** Handles an empty GRAFT. Over an eager edge it asks to make a lazy edge eager, unless it crossed our GRAFT. */
    void onEmptyGraft(NodeId from, long now) {
        if (isRecent(prunedAt, from, now)) {
            // This node's PRUNE may have crossed the GRAFT, and would leave the edge eager at this end only.
            graft(from, now);
        } else if (tree.isLazy(from)) {
            tree.makeEager(from);
            pushQueued.accept(from);
        } else if (tree.isEager(from) && !isRecent(graftedAt, from, now)) {
            tree.lazy().stream().findFirst().ifPresent(peer -> graft(peer, now));
        }
    }

    private void graft(NodeId peer, long now) {
        if (tree.isLazy(peer) || isRecent(prunedAt, peer, now)) {
            graftedAt.put(peer, now);
        }
        prunedAt.remove(peer);
        tree.makeEager(peer);
        effects.send(peer, new Graft(List.of()));
        pushQueued.accept(peer);
    }

    private void prune(NodeId peer, long now) {
        tree.makeLazy(peer);
        prunedAt.put(peer, now);
        effects.send(peer, new Prune());
    }
}
