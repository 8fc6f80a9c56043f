package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.internal.protocol.hyparview.EdgeProposals.Cause;
import io.barrel.p2p.internal.protocol.hyparview.EdgeProposals.Proposal;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Disconnect;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Join;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Neighbor.Priority;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The outbound requests for edges: to which peer, why and with what priority, from the dial until the proposal is sent
 * or the dial fails. {@link EdgeProtocol} handles the replies and the proposals of peers.
 */
final class EdgeRequests {

    /**
     * How long the active view must have too few peers before one peer is asked with high priority. Without this a few
     * nodes that are linked only to each other, and know only peers with full views, would be refused forever
     * (RandomScenarioTests shows this).
     */
    private static final long HIGH_PRIORITY_AFTER_MILLIS = 60_000;

    private final MembershipContext context;
    private final PeerViews views;
    private final ContactSearch contacts;
    private final ActiveView active;
    private final ProximityOptimizer optimizer;
    private final EdgeProposals proposals;
    private final PromotionBackoff backoff;
    private OptionalLong highPriorityAt = OptionalLong.empty();

    EdgeRequests(MembershipContext context, PeerViews views, ContactSearch contacts, ProximityOptimizer optimizer) {
        this.context = context;
        this.views = views;
        this.contacts = contacts;
        this.active = views.active();
        this.optimizer = optimizer;
        this.proposals = new EdgeProposals(context.config());
        this.backoff = new PromotionBackoff(context);
    }

    /** Our proposal to a peer that has no reply yet. */
    @Nullable
    Proposal proposalTo(NodeId peer) {
        return proposals.get(peer);
    }

    /** A new set of the peers with an open proposal. */
    Set<NodeId> proposedTo() {
        return proposals.peers();
    }

    int pending() {
        return proposals.size();
    }

    /** Joins through a contact to which a link is up. */
    void joinThrough(Peer contact, long now) {
        Proposal local = proposals.get(contact.node());
        if (active.contains(contact.node()) || (local != null && local.cause() == Cause.JOIN)) {
            return;
        }
        if (local != null && local.isSent()) {
            local.joinWhenRefused();
            return;
        }
        if (local != null) {
            withdraw(local);
        }
        if (proposals.isFull()) {
            contacts.onEnded(now);
            return;
        }
        sendProposal(open(contact, Cause.JOIN), now);
    }

    /**
     * The walk of a newcomer ends here: accepts the newcomer even if the active view is full. If too many walks end
     * here, this node only remembers the newcomer.
     */
    void acceptForwardJoin(NodeId from, Peer joiner, long now) {
        if (active.contains(joiner.node()) || proposals.contains(joiner.node())) {
            return;
        }
        if (proposals.isWalkLimitReached()) {
            views.addPassive(joiner, now);
            return;
        }
        Proposal proposal = open(joiner, Cause.WALK);
        proposal.setIntroducer(from);
        connect(proposal);
    }

    /**
     * Proposes an edge to a peer, once a link to it is up; does nothing if it is active or has a proposal already.
     */
    void request(Peer peer, Cause cause) {
        if (!active.contains(peer.node()) && !proposals.contains(peer.node()) && !proposals.isFull()) {
            connect(open(peer, cause));
        }
    }

    /** A passive peer that may be asked now; null if there is none. */
    @Nullable
    Peer candidate(long now) {
        return views.passive().candidate(now, proposals::contains, active.isEmpty());
    }

    /** Promotes passive peers while slots of the active view are neither taken nor reserved. */
    void fill(long now) {
        if (active.isFull()) {
            highPriorityAt = OptionalLong.empty();
        } else if (highPriorityAt.isEmpty()) {
            highPriorityAt = OptionalLong.of(now + context.jittered(HIGH_PRIORITY_AFTER_MILLIS));
        }
        backoff.setNeighbours(active.size());
        while (now >= backoffEnd() && canPromote()) {
            Peer candidate = candidate(now);
            if (candidate == null) {
                return;
            }
            connect(open(candidate, Cause.PROMOTION));
        }
    }

    /** When the backoff of a promotable passive peer ends; {@link Long#MAX_VALUE} if that would change nothing. */
    long nextPromotion() {
        return canPromote() ? Math.max(backoffEnd(), views.passive().nextUsable(active.isEmpty())) : Long.MAX_VALUE;
    }

    /** A request with high priority is not delayed. */
    private long backoffEnd() {
        return Math.min(backoff.until(), highPriorityAt.orElse(Long.MAX_VALUE));
    }

    /** A peer has refused that proposal. */
    void onRefused(Proposal local, long now) {
        views.passive().recordRefusal(local.node(), now);
        if (local.cause() == Cause.PROMOTION) {
            backoff.onRefused(now);
        }
    }

    private boolean canPromote() {
        int reserved = proposals.count(proposal -> promisesSlot(proposal) || proposal.cause() == Cause.PROMOTION);
        return active.size() + reserved < context.config().activeSize() && !proposals.isFull();
    }

    private Proposal open(Peer peer, Cause cause) {
        Proposal proposal = new Proposal(peer, context.randomId(), cause);
        proposals.add(proposal);
        context.schedule(proposal.timer(), context.config().pendingTimeout().toMillis());
        return proposal;
    }

    private void connect(Proposal proposal) {
        context.effects().connect(proposal.peer());
    }

    /** The proposal is answered, or no longer needs a reply. */
    void withdraw(Proposal proposal) {
        proposals.remove(proposal);
        context.cancel(proposal.timer());
    }

    private void sendProposal(Proposal proposal, long now) {
        switch (proposal.cause()) {
            case JOIN, HEALING -> send(proposal, new Join(proposal.edge()), true);
            case WALK, ROTATION -> propose(proposal, Priority.HIGH);
            case PROMOTION -> {
                if (hasFreeSlot(proposal)) {
                    propose(proposal, useHighPriority(now) ? Priority.HIGH : Priority.LOW);
                } else {
                    withdraw(proposal);
                }
            }
            case OPTIMIZATION -> {
                if (optimizer.replacementVictim(proposal.node()) != null) {
                    propose(proposal, Priority.NEARER);
                } else {
                    withdraw(proposal);
                }
            }
        }
    }

    private void propose(Proposal proposal, Priority priority) {
        send(proposal, new MembershipMessage.Neighbor(proposal.edge(), priority), priority == Priority.HIGH);
    }

    private void send(Proposal proposal, MembershipMessage message, boolean high) {
        proposal.markSent(message, high);
        context.send(proposal.node(), message);
    }

    /** Whether to ask with high priority: there is no active peer, or there were too few for long; one at a time. */
    private boolean useHighPriority(long now) {
        if (proposals.hasHighPriority()) {
            return false;
        }
        boolean overdue = highPriorityAt.isPresent() && highPriorityAt.getAsLong() <= now;
        if (overdue) {
            highPriorityAt = OptionalLong.of(now + context.jittered(HIGH_PRIORITY_AFTER_MILLIS));
        }
        return overdue || active.isEmpty();
    }

    /**
     * Whether a slot is free. Slots with a sent proposal count as taken, except for our proposal to this peer.
     */
    boolean hasFreeSlot(@Nullable Proposal local) {
        int promised = proposals.count(proposal -> proposal != local && promisesSlot(proposal));
        return active.size() + promised < context.config().activeSize();
    }

    /** A node whose edge was split keeps the slot for the new node while it dials that. */
    private boolean promisesSlot(Proposal proposal) {
        return proposal.isSent() || (proposal.cause() == Cause.WALK && context.isSparse());
    }

    /**
     * Whether the peer that is evicted for that proposal is to become a neighbour of the new node too. A node that was
     * itself evicted for it has lost its introducer, and must not continue that chain.
     */
    boolean splitsEdge(Proposal proposal) {
        NodeId introducer = proposal.introducer();
        return introducer != null && active.contains(introducer) && context.isSparse();
    }

    /** The peer refused the proposal, and is also our contact: asks to join through it. */
    void joinInstead(Peer refuser, long now) {
        sendProposal(open(refuser, Cause.JOIN), now);
    }

    /** Abandons a proposal that did not lead to an edge. */
    void abandon(Proposal local, long now) {
        withdraw(local);
        if (local.cause() == Cause.JOIN) {
            contacts.onEnded(now);
        }
    }

    void onLinkUp(Peer peer, long now) {
        views.onLinked(peer, now);
        Proposal local = proposals.get(peer.node());
        if (local != null && !local.isSent()) {
            sendProposal(local, now);
        }
    }

    /** Resends the proposal: if it or its reply was lost with the link, the nodes would be apart until it times out. */
    void onRelinked(NodeId peer) {
        Proposal local = proposals.get(peer);
        MembershipMessage proposed = local == null ? null : local.message();
        if (proposed != null) {
            context.send(peer, proposed);
        }
    }

    void onConnectFailed(NodeId peer, boolean rejected, long now) {
        Proposal local = proposals.get(peer);
        if (local == null || local.isSent()) {
            return;
        }
        withdraw(local);
        if (rejected) {
            views.onDeparted(peer, now);
        } else {
            recordFailure(local, now);
        }
    }

    /** A lost peer that still cannot be reached stays remembered as it was; any other counts one failure more. */
    void recordFailure(Proposal local, long now) {
        if (local.cause() != Cause.HEALING) {
            views.onFailed(local.peer(), now, false);
        }
    }

    void onPendingTimeout(MembershipTimer.Pending timer, long now) {
        Proposal local = proposals.get(timer.peer());
        if (local == null || local.edge() != timer.edge()) {
            return;
        }
        abandon(local, now);
        if (local.isSent()) {
            // If the peer accepted and its reply was lost, this ends the edge on its side.
            context.send(local.node(), new Disconnect(local.edge(), Disconnect.Reason.DROPPED));
        }
        recordFailure(local, now);
    }

    /** Abandons all proposals; peers that got one are notified that this node leaves. */
    void leave() {
        for (Proposal local : proposals.all()) {
            withdraw(local);
            if (local.isSent()) {
                context.send(local.node(), new Disconnect(local.edge(), Disconnect.Reason.LEAVING));
            }
        }
    }
}
