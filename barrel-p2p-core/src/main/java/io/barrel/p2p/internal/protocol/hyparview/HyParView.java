package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.event.NodeLeft;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.memory.Throttle;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.hyparview.ActiveView.Neighbour;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Disconnect;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.ForwardJoin;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Join;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.NeighborReply;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Shuffle;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.ShuffleReply;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.membership.Proximity;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The membership machine of one node: HyParView (Leitão, Pereira, Rodrigues, DSN 2007) with edges that both sides agree
 * on. It does no I/O and has no thread or clock: {@link #handle} takes what happened and when, and passes what is to be
 * done to the consumer given at construction, before it returns.
 *
 * <p>After every call: the active view holds at most {@code activeSize} peers, the passive view at most
 * {@code passiveSize}, no peer is in both, and this node is in neither. The same inputs and the same random numbers
 * give the same outputs.
 *
 * <p>Not safe for use by several threads, and not re-entrant: its effects must not call {@link #handle}.
 */
public final class HyParView {

    /** How many unknown edges are remembered. If one is forgotten, the peer gets one more message of a few bytes. */
    private static final int MAX_UNKNOWN_EDGES = 128;

    private final MembershipContext context;
    private final ContactSearch contacts;
    final PeerViews views;
    private final EdgeRequests requests;
    private final EdgeProtocol edges;
    private final ForwardJoinProtocol joins;
    private final ShuffleProtocol shuffles;
    private final OverlayRepair repair;
    private final MembershipScheduler scheduler;
    private final Throttle<UnknownEdge> unknownEdges;
    private boolean running;
    private boolean left;
    private long handled;

    /**
     * A machine that does nothing before {@link MembershipInput.Start} or {@link MembershipInput.ContactReached}.
     *
     * @param self this node and the address it advertises
     * @param config the parameters
     * @param random the only source of randomness
     * @param proximity how far linked peers are
     * @param banned nodes that it never dials and never takes into a view; if one is barred while it is in a view, the
     *     machine must get a {@link MembershipInput.LinkLost}
     * @param members how many members the cluster has; 0 if that is not known
     * @param effects through which it acts
     */
    public HyParView(
            Peer self,
            HyParViewConfig config,
            RandomGenerator random,
            Proximity proximity,
            Predicate<NodeId> banned,
            IntSupplier members,
            Effects<MembershipMessage, MembershipTimer, MembershipOutput> effects) {
        this.context = new MembershipContext(self.node(), config, random, proximity, banned, members, effects);
        this.contacts = new ContactSearch(context);
        this.views = new PeerViews(context, contacts);
        ProximityOptimizer optimizer = new ProximityOptimizer(context, views.active());
        this.requests = new EdgeRequests(context, views, contacts, optimizer);
        this.edges = new EdgeProtocol(context, views, contacts, optimizer, requests);
        this.joins = new ForwardJoinProtocol(context, views, requests);
        this.shuffles = new ShuffleProtocol(context, views, self);
        this.repair = new OverlayRepair(context, views, requests);
        this.scheduler = new MembershipScheduler(context);
        this.unknownEdges = new Throttle<>(config.shufflePeriod().toMillis(), MAX_UNKNOWN_EDGES);
    }

    /**
     * Handles an event.
     *
     * @param input the event
     * @param now the time, in milliseconds of a clock that never goes back
     */
    public void handle(MembershipInput input, long now) {
        handled++;
        if (input instanceof MembershipInput.Received received) {
            onReceived(received.from(), received.message(), now);
        } else if (input instanceof MembershipInput.LinkUp up) {
            onLinkUp(up.peer(), now);
        } else if (input instanceof MembershipInput.Relinked relinked) {
            requests.onRelinked(relinked.peer());
        } else if (input instanceof MembershipInput.LinkLost lost) {
            edges.onLinkLost(lost.peer(), lost.loss(), now);
        } else if (input instanceof MembershipInput.ConnectFailed failed) {
            requests.onConnectFailed(failed.peer(), failed.rejected(), now);
        } else if (input instanceof MembershipInput.TimerFired fired) {
            onTimer(fired.timer(), now);
        } else if (input instanceof MembershipInput.ContactReached reached) {
            onContactReached(reached.contact(), now);
        } else if (input instanceof MembershipInput.SeedReached reached) {
            onSeedReached(reached.seed());
        } else if (input instanceof MembershipInput.NoContact) {
            contacts.onEnded(now);
        } else if (input instanceof MembershipInput.UnknownEdge unknown) {
            onUnknownEdge(unknown.from(), unknown.edge(), now);
        } else if (input instanceof MembershipInput.TrackLost trackLost) {
            trackLost(trackLost.peer(), now);
        } else if (input instanceof MembershipInput.MemberReached met) {
            onMemberReached(met.peer(), now);
        } else if (input instanceof MembershipInput.MemberAlive alive) {
            onMemberAlive(alive.peer(), alive.members(), now);
        } else if (input instanceof MembershipInput.Left left) {
            views.passive().remove(left.node());
        } else if (input instanceof MembershipInput.UntrackLost forget) {
            views.lost().remove(forget.node());
        } else if (input instanceof MembershipInput.AddressChanged moved) {
            shuffles.onAddressChanged(moved.address());
        } else if (input instanceof MembershipInput.Start) {
            begin();
            contacts.begin(now);
        } else if (input instanceof MembershipInput.Leave) {
            leave();
        } else {
            throw new UnhandledCaseException(input);
        }
        if (running) {
            requests.fill(now);
            contacts.check(now, views.passive().size() == 0 && requests.pending() == 0);
            scheduler.scheduleCheck(Math.min(requests.nextPromotion(), contacts.nextCheck()), now);
        }
    }

    private void onReceived(Peer from, MembershipMessage message, long now) {
        if (context.isSelf(from.node()) || context.isBanned(from.node())) {
            return;
        }
        if (!running) {
            onReceivedWhileStopped(from.node(), message, now);
        } else if (message instanceof Join join) {
            onJoin(from, join.edge(), now);
        } else if (message instanceof ForwardJoin walk) {
            onForwardJoin(from.node(), walk, now);
        } else if (message instanceof MembershipMessage.Neighbor proposal) {
            edges.onNeighbor(from, proposal.edge(), proposal.priority(), now);
        } else if (message instanceof NeighborReply reply) {
            edges.onNeighborReply(from, reply.edge(), reply.accepted(), reply.displaced(), now);
        } else if (message instanceof Disconnect disconnect) {
            edges.onDisconnect(from, disconnect.edge(), disconnect.reason(), now);
        } else if (message instanceof Shuffle shuffle) {
            onShuffle(from.node(), shuffle, now);
        } else if (message instanceof ShuffleReply reply) {
            shuffles.onShuffleReply(reply, now);
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    private void onJoin(Peer from, long edge, long now) {
        if (edges.onJoin(from, edge, now)) {
            joins.begin(from);
        }
    }

    private void onForwardJoin(NodeId from, ForwardJoin walk, long now) {
        if (verifyEdge(from, walk.edge(), now)
                && !context.isBanned(walk.joiner().node())) {
            joins.onForwardJoin(from, walk.joiner(), walk.ttl(), now);
        }
    }

    private void onShuffle(NodeId from, Shuffle shuffle, long now) {
        if (verifyEdge(from, shuffle.edge(), now)) {
            shuffles.onShuffle(from, shuffle, now);
        }
    }

    private boolean verifyEdge(NodeId from, long edge, long now) {
        if (views.active().hasEdge(from, edge)) {
            return true;
        }
        // The use of a proposed edge may overtake the reply, if the link is replaced between them.
        EdgeProposals.Proposal local = requests.proposalTo(from);
        if (local == null || local.edge() != edge) {
            sendUnknownEdge(from, edge, Disconnect.Reason.UNKNOWN_EDGE, now);
        }
        return false;
    }

    /** An edge that a peer uses although it does not exist. */
    private record UnknownEdge(NodeId peer, long number) {}

    /** Sends one disconnect for each edge and period: again if the first was lost, but not for every message. */
    private void sendUnknownEdge(NodeId from, long edge, Disconnect.Reason reason, long now) {
        if (unknownEdges.tryAcquire(new UnknownEdge(from, edge), now)) {
            context.send(from, new Disconnect(edge, reason));
        }
    }

    private void onUnknownEdge(NodeId from, long edge, long now) {
        if (running) {
            verifyEdge(from, edge, now);
        } else {
            sendUnknownEdge(from, edge, left ? Disconnect.Reason.LEAVING : Disconnect.Reason.UNKNOWN_EDGE, now);
        }
    }

    private void trackLost(Peer peer, long now) {
        NodeId node = peer.node();
        if (running && !context.isSelf(node) && !context.isBanned(node) && !isActive(node)) {
            views.lost().add(peer, now);
        }
    }

    private void onMemberReached(Peer peer, long now) {
        if (running && !context.isSelf(peer.node()) && !context.isBanned(peer.node()) && !isActive(peer.node())) {
            views.addPassive(peer, now);
            if (requests.hasFreeSlot(null)) {
                requests.request(peer, EdgeProposals.Cause.PROMOTION);
            }
        }
    }

    /**
     * Joins that overlap start too few walks, and may leave a node with one neighbour until the first shuffle. In a
     * large cluster, too many nodes would dial each new member.
     */
    private void onMemberAlive(Peer peer, int members, long now) {
        if (running && !views.active().isFull() && members <= context.config().passiveSize()) {
            views.onReturned(peer.node());
            views.mergeSample(List.of(peer), Set.of(), now);
        }
    }

    /** Before the start and after leaving: accepts no peer, and disconnects any edge that a peer uses. */
    private void onReceivedWhileStopped(NodeId from, MembershipMessage message, long now) {
        Disconnect.Reason reason = left ? Disconnect.Reason.LEAVING : Disconnect.Reason.UNKNOWN_EDGE;
        if (message instanceof Join join) {
            refuse(from, join.edge());
        } else if (message instanceof MembershipMessage.Neighbor proposal) {
            refuse(from, proposal.edge());
        } else if (message instanceof NeighborReply reply) {
            if (reply.accepted()) {
                context.send(from, new Disconnect(reply.edge(), reason));
            }
        } else if (message instanceof ForwardJoin walk) {
            sendUnknownEdge(from, walk.edge(), reason, now);
        } else if (message instanceof Shuffle shuffle) {
            sendUnknownEdge(from, shuffle.edge(), reason, now);
        } else if (message instanceof Disconnect || message instanceof ShuffleReply) {
            // Neither message claims that there is an edge.
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    private void refuse(NodeId from, long edge) {
        context.send(from, new NeighborReply(edge, false));
        if (left) {
            context.send(from, new Disconnect(edge, Disconnect.Reason.LEAVING));
        }
    }

    private void onLinkUp(Peer peer, long now) {
        if (!context.isSelf(peer.node())) {
            requests.onLinkUp(peer, now);
        }
    }

    private void onContactReached(Peer contact, long now) {
        contacts.onEnded(now);
        if (!context.isSelf(contact.node())) {
            begin();
            requests.joinThrough(contact, now);
        }
    }

    private void onSeedReached(Peer seed) {
        if (running && !context.isSelf(seed.node()) && !context.isBanned(seed.node())) {
            requests.request(seed, EdgeProposals.Cause.HEALING);
        }
    }

    private void onTimer(MembershipTimer timer, long now) {
        if (!running) {
            return;
        }
        if (timer instanceof MembershipTimer.Shuffle) {
            shuffles.begin(now);
        } else if (timer instanceof MembershipTimer.Rotate) {
            repair.rotate(now);
        } else if (timer instanceof MembershipTimer.Heal) {
            repair.heal(now);
        } else if (timer instanceof MembershipTimer.Optimize) {
            repair.optimize(now);
        } else if (timer instanceof MembershipTimer.Pending pending) {
            requests.onPendingTimeout(pending, now);
        } else if (timer instanceof MembershipTimer.Maintain) {
            // The timer only wakes the machine, which does the maintenance that is due after every input.
            scheduler.onCheckFired();
        } else {
            throw new UnhandledCaseException(timer);
        }
        scheduler.reschedule(timer);
    }

    private void begin() {
        left = false;
        if (!running) {
            running = true;
            scheduler.start();
        }
    }

    private void leave() {
        if (!running) {
            return;
        }
        running = false;
        left = true;
        scheduler.stop();
        requests.leave();
        views.leave();
        context.emit(new NodeLeft());
    }

    /** How many inputs it has handled: as long as this number stays the same, so do its views. */
    public long handled() {
        return handled;
    }

    /** A copy of both views. */
    public ViewState views() {
        return new ViewState(views.active().snapshot(), views.passive().snapshot());
    }

    /** Whether a peer is in the active view. */
    public boolean isActive(NodeId peer) {
        return views.active().contains(peer);
    }

    /** Whether a peer is in a view, or was lost and is remembered. */
    public boolean knows(NodeId peer) {
        return isActive(peer) || views.passive().contains(peer) || views.lost().contains(peer);
    }

    /** The edge agreed with a peer, if it is in the active view. */
    public OptionalLong edge(NodeId peer) {
        Neighbour neighbour = views.active().get(peer);
        return neighbour == null ? OptionalLong.empty() : OptionalLong.of(neighbour.edge());
    }

    /** Peers in the active view. */
    public int activeCount() {
        return views.active().size();
    }

    /** Proposals without a reply, at most {@code 2 * activeSize + 8}. */
    public int pending() {
        return requests.pending();
    }

    /** Active peers and peers with an open proposal: losing the link to one of them matters. */
    public Set<NodeId> activeOrPending() {
        Set<NodeId> activeOrPending = requests.proposedTo();
        views.active()
                .snapshot()
                .forEach(active -> activeOrPending.add(active.peer().node()));
        return activeOrPending;
    }

    /** Whether the node left on request and did not join again. */
    public boolean hasLeft() {
        return left;
    }
}
