package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.gossip.GossipStatus;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Announcement;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Graft;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.IHave;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Prune;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Push;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The broadcast machine of one node: Plumtree (Leitão, Pereira, Rodrigues, "Epidemic Broadcast Trees", SRDS 2007).
 * Broadcasts are sent in full over the eager edges, which become a tree, and announced over the lazy ones, which repair
 * it. It does no I/O and has no thread or clock: its methods take the time in milliseconds of a monotonic clock, and
 * call the effects before they return.
 *
 * <p>A broadcast is delivered at most once while {@link SeenIds} remembers it. At rest nothing is sent and, once the
 * last one is forgotten, no timer is set. The same inputs and the same random numbers give the same outputs.
 *
 * <p>Not safe for use by several threads, and not re-entrant: its effects must not call it.
 */
public final class Plumtree {

    /** How long announcements in a mesh wait, in milliseconds: they are needed only if the origin or a link fails. */
    static final long MESH_ANNOUNCE_MILLIS = 250;

    /** How long announcements to peers other than the successor are deferred: only a broken ring needs them. */
    static final long MESH_DEFER_MILLIS = 2_000;

    /**
     * This many bytes of broadcasts end the {@link #MESH_DEFER_MILLIS} early, because they displace older broadcasts
     * from the cache. Under heavy traffic, deferring gains nothing.
     */
    static final int MESH_DEFER_BYTES = 64 << 10;

    /** With fewer neighbours, as by default, announcing to all costs little and repairs two failures sooner. */
    private static final int MIN_RING_PEERS = 6;

    /** The broadcasts of the last so many milliseconds are announced again over a new edge or a replaced link. */
    static final long REANNOUNCE_MILLIS = 10_000;

    /**
     * Broadcasts of the last so many milliseconds are handed over. Peers that got the id of an older one have asked for
     * it by now.
     */
    static final long HANDED_OVER_MILLIS = 1_000;

    private static final long SWEEP_MILLIS = 10_000;

    private final NodeId self;
    private final GossipConfig config;
    private final RandomGenerator random;
    private final GossipLinks links;
    private final Predicate<String> opensChannels;
    private final Predicate<Push> outdated;
    private final Effects<GossipMessage, GossipTimer, GossipOutput> effects;
    private final PushPeers tree = new PushPeers();
    private final SeenIds seen;
    private final MessageCache cache;
    private final MissingMessages missing;
    private final LazyPushQueue announcements;
    private final LazyPushQueue deferred;
    private final Map<NodeId, Long> memberSince = new HashMap<>();
    private final MeshChannels channels;
    private final FullMesh mesh;
    private final RecentRoutes routes = new RecentRoutes();
    private final TreeShaper shaper;
    private long bytesSinceDeferred;
    private boolean sweeping;
    private long leftAt = Long.MIN_VALUE;
    private boolean left;
    private boolean leftMesh;

    /**
     * A machine without neighbours.
     *
     * @param self this node
     * @param config the parameters
     * @param random makes message ids; it must not be predictable, because a node that knows an id in advance could use
     *     it first
     * @param links a congested peer is sent ids instead of broadcasts
     * @param opensChannels whether the broadcasts of a topic go directly to members that are not neighbours
     * @param outdated whether a recent broadcast is no longer true, so that it is not announced over a new edge or link
     * @param effects through which it acts
     */
    public Plumtree(
            NodeId self,
            GossipConfig config,
            RandomGenerator random,
            GossipLinks links,
            Predicate<String> opensChannels,
            Predicate<Push> outdated,
            Effects<GossipMessage, GossipTimer, GossipOutput> effects) {
        this.self = self;
        this.config = config;
        this.random = random;
        this.links = links;
        this.opensChannels = opensChannels;
        this.outdated = outdated;
        this.effects = effects;
        this.channels = new MeshChannels(
                memberSince.keySet(), tree.peers(), links, member -> effects.emit(new GossipOutput.Connect(member)));
        this.mesh = new FullMesh(self, memberSince.keySet(), tree.peers(), channels);
        this.seen = new SeenIds(config.cacheAge().toMillis());
        this.cache = new MessageCache(config.cacheAge().toMillis(), config.cacheBytes());
        this.missing = new MissingMessages(config.cacheBytes(), effects);
        this.announcements = new LazyPushQueue(
                new GossipTimer.Flush(), config.announceDelay().toMillis(), effects);
        this.deferred = new LazyPushQueue(new GossipTimer.FlushDeferred(), MESH_DEFER_MILLIS, effects);
        this.shaper = new TreeShaper(tree, cache, missing, config.optimizationThreshold(), this::pushQueued, effects);
    }

    /**
     * This node will leave soon. From now on it sends its broadcasts in full to every neighbour, because it could not
     * answer a node that asks for an announced one.
     */
    public void onLeaving(long now) {
        leftAt = now;
        left = true;
        leftMesh = mesh.isComplete();
        tree.makeAllEager();
        forward(cache.published(now - REANNOUNCE_MILLIS, now, false));
        deferred.drainTo((peer, announcement) -> {
            MessageCache.CachedPush cached = cache.get(announcement.id());
            if (cached != null && !links.isCongested(peer)) {
                effects.send(peer, cached.push());
            }
        });
    }

    /** This node has left, and its neighbours have not confirmed that they pass its last broadcasts on. */
    public void onLeaveUnconfirmed() {
        forward(cache.published(leftAt - REANNOUNCE_MILLIS, leftAt, true));
    }

    /** A peer entered the active view. */
    public void onNeighbourUp(NodeId peer, long now) {
        mesh.invalidate();
        left = false;
        if (tree.add(peer)) {
            reannounce(peer, now);
        }
    }

    /** A peer left the active view. */
    public void onNeighbourDown(NodeId peer, long now) {
        // The broadcasts of a mesh need no tree, and would never prune the added edges.
        boolean inMesh = !memberSince.isEmpty() && tree.peers().containsAll(memberSince.keySet());
        boolean wasEager = tree.isEager(peer);
        removePeer(peer);
        if (wasEager && !left && !inMesh) {
            shaper.reconnect(now);
        }
    }

    /** Stops forwarding to a peer, and repairs nothing. */
    public void removePeer(NodeId peer) {
        mesh.invalidate();
        shaper.removePeer(peer);
        announcements.removePeer(peer);
        missing.removePeer(peer);
        deferred.removePeer(peer);
        // The ring of a mesh may have been broken at this peer.
        deferred.flush();
    }

    /** The link to a neighbour was lost and dialled again: messages in flight may be lost. */
    public void onLinkReplaced(NodeId peer, long now) {
        mesh.invalidate();
        if (tree.contains(peer)) {
            reannounce(peer, now);
        }
    }

    /** A node has become a member, or has restarted. */
    public void onMemberUp(NodeId node, long now) {
        mesh.invalidate();
        memberSince.put(node, now);
    }

    /** A member has left or died. */
    public void onMemberDown(NodeId node) {
        mesh.invalidate();
        memberSince.remove(node);
    }

    /**
     * A message of a peer. If the peer is not a neighbour, a {@link Push} is delivered and forwarded and an
     * announcement is noted, but the tree does not change.
     */
    public void onReceived(NodeId from, GossipMessage message, long now) {
        if (message instanceof Push push) {
            onPush(from, push, now);
        } else if (message instanceof IHave have) {
            onAnnounced(from, have.announcements(), now);
        } else if (message instanceof Graft graft && graft.ids().isEmpty()) {
            shaper.onEmptyGraft(from, now);
        } else if (message instanceof Graft graft) {
            onGraft(from, graft.ids(), now);
        } else if (message instanceof Prune) {
            tree.makeLazy(from);
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    /** This node publishes a broadcast. The payload belongs to the machine from now on. */
    public void publish(String topic, ByteBuffer payload, Map<String, String> context, long now) {
        long digest = left
                ? 0
                : mesh.digestToPublish(
                        opensChannels.test(topic), payload.remaining(), routes.bytes(self, topic, now), now);
        if (digest == 0 && !tree.hasEager()) {
            // This node has no eager edge left: without this, every neighbour would have to ask for the broadcast,
            // half a second later.
            tree.makeAllEager();
        }
        MessageId id = new MessageId(random.nextLong(), random.nextLong());
        Push push = outgoing(new Push(id, topic, self, 0, payload, context, digest));
        shaper.onNewBroadcast(push, now);
        deliverAndForward(push, null, now);
        if (left && !push.topic().startsWith(Gossip.RESERVED_PREFIX)) {
            forward(List.of(push));
        }
    }

    private void forward(List<Push> pushes) {
        if (!pushes.isEmpty()) {
            effects.emit(new GossipOutput.Forward(pushes));
        }
    }

    private void onPush(NodeId from, Push push, long now) {
        announcements.drop(from, push.id());
        deferred.drop(from, push.id());
        if (seen.contains(push.id())) {
            shaper.onDuplicate(from, push, now);
            return;
        }
        if (push.isOfMesh() && !tree.contains(from)) {
            channels.onReceived(now);
        }
        shaper.onFirstCopy(from, push, now);
        // Bounded, because neighbours would refuse a broadcast with a greater round, even if another node made it up.
        int round = Math.min(push.round() + 1, GossipCodec.MAX_ROUND);
        deliverAndForward(outgoing(push.after(round)), from, now);
    }

    /**
     * The copy of a broadcast to send. After this node has left, its copies prune no edges, because a tree pruned
     * around it would be divided without it. In a mesh they still prune, or each broadcast would take all edges.
     */
    private Push outgoing(Push push) {
        return left && !leftMesh ? push.keepingTree() : push;
    }

    /** A peer sent what this node published before it restarted: it is not requested, delivered or forwarded. */
    public void onEcho(MessageId id, long now) {
        seen.add(id, now);
        missing.resolve(id);
        sweepLater();
    }

    /** Delivers a new broadcast and passes it on. Its round is the number of hops to this node. */
    private void deliverAndForward(Push push, @Nullable NodeId from, long now) {
        seen.add(push.id(), now);
        cache.add(push, from, now, from == null && tree.peers().isEmpty());
        effects.emit(new GossipOutput.Deliver(
                push.id(), new Broadcast(push.topic(), push.origin(), push.payload(), push.context())));
        // This node would be gone before a congested neighbour asks for the news of its leave.
        boolean urgent = now == leftAt && from == null && push.topic().startsWith(Gossip.RESERVED_PREFIX);
        // If the origin has missed this node, it may have missed others, and without a ring the tree reaches them.
        boolean covered =
                mesh.isCoveredBy(push.mesh()) && (from == null || from.equals(push.origin()) || mesh.isComplete());
        List<Push> overtaken = overtakenBy(push, covered, now);
        boolean pushed = false;
        for (NodeId peer : tree.peers()) {
            if (peer.equals(from) || missing.isAnnouncedBy(push.id(), peer)) {
                // The peer has the broadcast. Another copy would only make it prune the edge, which may have been
                // grafted just now.
                continue;
            }
            if (covered && from != null) {
                forwardInMesh(push, from, peer);
            } else if ((covered || tree.isEager(peer)) && (urgent || !links.isCongested(peer))) {
                send(peer, overtaken, push);
                pushed = true;
            } else {
                announcements.add(peer, new Announcement(push.id(), push.round()));
            }
        }
        if (covered && from == null && !mesh.isComplete()) {
            channels.peers().forEach(peer -> send(peer, overtaken, push));
        }
        if (pushed && from == null) {
            cache.onPushed(push.id());
        }
        bytesSinceDeferred += MessageCache.sizeOf(push);
        if (bytesSinceDeferred > MESH_DEFER_BYTES) {
            bytesSinceDeferred = 0;
            deferred.drainTo((peer, announcement) -> announcements.add(peer, announcement, MESH_ANNOUNCE_MILLIS));
        }
        missing.resolve(push.id());
        sweepLater();
    }

    /** The broadcasts that must be sent before this one, because they took the other route. They prune no edge. */
    private List<Push> overtakenBy(Push push, boolean direct, long now) {
        boolean mayChangeRoute = push.origin().equals(self) ? mesh.needsChannels() : direct;
        if (!mayChangeRoute && !routes.knowsSourceOf(push)) {
            return List.of();
        }
        List<MessageId> ids = routes.add(push, direct, now);
        // The tree begins with links over which the origin has sent its direct broadcasts too.
        if (ids.isEmpty() || (push.origin().equals(self) && !direct)) {
            return List.of();
        }
        return ids.stream()
                .map(cache::get)
                .filter(Objects::nonNull)
                .map(cached -> direct
                        ? cached.push().inMesh(push.mesh())
                        : cached.push().keepingTree())
                .toList();
    }

    private void send(NodeId peer, List<Push> overtaken, Push push) {
        overtaken.forEach(earlier -> effects.send(peer, earlier));
        effects.send(peer, push);
    }

    /** Makes sure that a peer gets a broadcast which its origin has sent to all. */
    private void forwardInMesh(Push push, NodeId from, NodeId peer) {
        boolean ring = !left
                && mesh.isComplete()
                && tree.peers().size() >= MIN_RING_PEERS
                && config.cacheAge().toMillis() >= 2 * MESH_DEFER_MILLIS;
        boolean direct = from.equals(push.origin());
        boolean successor = mesh.isSuccessor(peer, push.origin());
        if (ring && direct && !successor) {
            deferred.add(peer, new Announcement(push.id(), push.round()));
        } else if (ring && !direct && successor && !links.isCongested(peer)) {
            // The origin has missed this node. If it has missed the next ones too, each would wait for a graft in turn.
            effects.send(peer, push);
        } else {
            announcements.add(peer, new Announcement(push.id(), push.round()), MESH_ANNOUNCE_MILLIS);
        }
    }

    private void onAnnounced(NodeId from, List<Announcement> announced, long now) {
        for (Announcement announcement : announced) {
            announcements.drop(from, announcement.id());
            deferred.drop(from, announcement.id());
            if (!seen.contains(announcement.id()) && missing.onAnnounced(announcement, from)) {
                effects.schedule(
                        new GossipTimer.Missing(announcement.id()),
                        config.graftTimeout().toMillis());
            }
        }
        announced.forEach(announcement -> shaper.onLateAnnouncement(from, announcement, now));
    }

    /**
     * Sends a peer in full the broadcasts that wait to be announced to it. Its edge has become eager, and its former
     * path may not bring them.
     */
    private void pushQueued(NodeId peer) {
        for (MessageId id : announcements.queuedFor(peer)) {
            MessageCache.CachedPush cached = cache.get(id);
            if (cached != null && !cached.push().isOfMesh() && !links.isCongested(peer)) {
                announcements.drop(peer, id);
                effects.send(peer, cached.push().keepingTree());
            }
        }
    }

    private void onGraft(NodeId from, List<MessageId> ids, long now) {
        tree.makeEager(from);
        for (MessageId id : new LinkedHashSet<>(ids)) {
            MessageCache.CachedPush cached = cache.get(id);
            if (cached != null && links.isCongested(from)) {
                announcements.add(from, new Announcement(id, cached.push().round()));
            } else if (cached != null && cached.tryResend(from)) {
                effects.send(from, cached.push());
            } else if (cached == null && tree.contains(from) && cache.hasOverflowed(owedSince(from), now)) {
                effects.emit(new GossipOutput.Evicted(from));
            }
        }
    }

    /** A timer fired. */
    public void onTimer(GossipTimer timer, long now) {
        if (timer instanceof GossipTimer.Flush) {
            announcements.flush();
        } else if (timer instanceof GossipTimer.FlushDeferred) {
            bytesSinceDeferred = 0;
            deferred.flush();
        } else if (timer instanceof GossipTimer.Missing missingTimer) {
            graft(missingTimer.id());
        } else if (timer instanceof GossipTimer.Sweep) {
            sweeping = false;
            cache.expire(now);
            seen.expire(now);
            routes.expire(now);
            sweepLater();
        } else {
            throw new UnhandledCaseException(timer);
        }
    }

    /** The broadcast did not arrive over the tree: asks the first node that announced it. */
    private void graft(MessageId id) {
        NodeId announcer = missing.nextAnnouncer(id);
        if (announcer != null) {
            tree.makeEager(announcer);
            effects.send(announcer, new Graft(List.of(id)));
            effects.schedule(
                    new GossipTimer.Missing(id), config.nextGraftTimeout().toMillis());
        }
    }

    /** A member whose edges change during a burst is owed all of it. A newcomer is not flooded with the past. */
    private long owedSince(NodeId peer) {
        return memberSince.getOrDefault(peer, Long.MAX_VALUE);
    }

    private void reannounce(NodeId peer, long now) {
        shaper.onLinked();
        cache.newest(GossipMessage.MAX_IDS, now - REANNOUNCE_MILLIS, owedSince(peer)).stream()
                .filter(outdated.negate())
                .forEach(push -> announcements.add(peer, new Announcement(push.id(), push.round())));
    }

    /**
     * This node leaves, and sends the recent broadcasts of a topic in full to a peer, because nodes cannot ask for them
     * later. The peer need not be a neighbour; from now on it is treated as one.
     *
     * @param local true for broadcasts that this node published, false for those of others
     */
    public void handOver(NodeId peer, String topic, boolean local, long now) {
        tree.add(peer);
        mesh.invalidate();
        tree.makeEager(peer);
        for (Push push : cache.newest(GossipMessage.MAX_IDS, now - HANDED_OVER_MILLIS, Long.MAX_VALUE)) {
            if (push.topic().equals(topic)
                    && push.origin().equals(self) == local
                    && !push.origin().equals(peer)) {
                effects.send(peer, push);
            }
        }
    }

    private void sweepLater() {
        if (!sweeping && !seen.isEmpty()) {
            sweeping = true;
            effects.schedule(new GossipTimer.Sweep(), SWEEP_MILLIS);
        }
    }

    /** The current tree and cache. */
    public GossipStatus status() {
        return new GossipStatus(tree.eager(), tree.lazy(), cache.size(), cache.bytes(), missing.size());
    }

    /** Whether the link to a node that is not a neighbour has recently carried broadcasts. */
    public boolean isInUse(NodeId peer, long now) {
        return channels.isInUse(peer, now);
    }

    /** Whether a broadcast was announced, and has not arrived yet. */
    public boolean isMissingBroadcasts() {
        return missing.size() > 0;
    }

    /** Whether a broadcast with that id was delivered here, as long as it is remembered. */
    public boolean hasSeen(MessageId id) {
        return seen.contains(id);
    }
}
