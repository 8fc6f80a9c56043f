package io.barrel.p2p.membership;

import io.barrel.p2p.membership.MembershipMessage.Disconnect;
import io.barrel.p2p.membership.MembershipMessage.Join;
import io.barrel.p2p.membership.MembershipMessage.Neighbor.Priority;
import io.barrel.p2p.membership.Proposals.Cause;
import io.barrel.p2p.membership.Proposals.Proposal;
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
    private static final long INSIST_MILLIS = 60_000;

    private final Surroundings around;
    private final PeerViews views;
    private final ContactSearch contacts;
    private final ActiveView active;
    private final NearerEdges nearer;
    private final Proposals proposals;
    private long timeouts;
    private OptionalLong insistAt = OptionalLong.empty();

    EdgeRequests(Surroundings around, PeerViews views, ContactSearch contacts, NearerEdges nearer) {
        this.around = around;
        this.views = views;
        this.contacts = contacts;
        this.active = views.active();
        this.nearer = nearer;
        this.proposals = new Proposals(around.config());
    }

    /** Our proposal to a peer that has no reply yet. */
    @Nullable
    Proposal to(NodeId peer) {
        return proposals.get(peer);
    }

    /** A new set of the peers with an open proposal. */
    Set<NodeId> proposedTo() {
        return proposals.peers();
    }

    int pending() {
        return proposals.size();
    }

    /** Proposals that timed out. */
    long timeouts() {
        return timeouts;
    }

    /** Joins through a contact to which a link is up. */
    void joinThrough(Peer contact, long now) {
        Proposal own = proposals.get(contact.node());
        if (active.contains(contact.node()) || (own != null && own.cause() == Cause.JOIN)) {
            return;
        }
        if (own != null && own.sent()) {
            own.joinWhenRefused();
            return;
        }
        if (own != null) {
            withdraw(own);
        }
        if (proposals.isFull()) {
            contacts.failed(now);
            return;
        }
        ask(open(contact, Cause.JOIN), now);
    }

    /**
     * The walk of a newcomer ends here: accepts it even if the active view is full. If too many walks end here, it only
     * remembers it.
     */
    void takeInFromWalk(Peer joiner, long now) {
        if (active.contains(joiner.node()) || proposals.contains(joiner.node())) {
            return;
        }
        if (proposals.walksFull()) {
            views.remember(joiner, now);
            return;
        }
        connect(open(joiner, Cause.WALK));
    }

    /**
     * Proposes an edge to a peer, once a link to it is up; does nothing if it is active or has a proposal already.
     */
    void approach(Peer peer, Cause cause) {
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
            insistAt = OptionalLong.empty();
        } else if (insistAt.isEmpty()) {
            insistAt = OptionalLong.of(now + around.jittered(INSIST_MILLIS));
        }
        while (hasPlace()) {
            Peer candidate = candidate(now);
            if (candidate == null) {
                return;
            }
            connect(open(candidate, Cause.PROMOTION));
        }
    }

    /** When the wait of a passive peer ends that may then be promoted; {@link Long#MAX_VALUE} if that would change nothing. */
    long nextPromotion() {
        return hasPlace() ? views.passive().nextUsable(active.isEmpty()) : Long.MAX_VALUE;
    }

    private boolean hasPlace() {
        return active.size() + proposals.promising() < around.config().activeSize() && !proposals.isFull();
    }

    private Proposal open(Peer peer, Cause cause) {
        Proposal proposal = new Proposal(peer, around.newNumber(), cause);
        proposals.add(proposal);
        around.schedule(proposal.timer(), around.config().pendingTimeout().toMillis());
        return proposal;
    }

    private void connect(Proposal proposal) {
        around.effects().connect(proposal.peer());
    }

    /** The proposal is answered, or no longer needs a reply. */
    void withdraw(Proposal proposal) {
        proposals.remove(proposal);
        around.cancel(proposal.timer());
    }

    private void ask(Proposal proposal, long now) {
        switch (proposal.cause()) {
            case JOIN, HEALING -> send(proposal, new Join(proposal.edge()), true);
            case WALK, ROTATION -> propose(proposal, Priority.HIGH);
            case PROMOTION -> {
                if (hasRoom(proposal)) {
                    propose(proposal, insists(now) ? Priority.HIGH : Priority.LOW);
                } else {
                    withdraw(proposal);
                }
            }
            case APPROACH -> {
                if (nearer.givesWayTo(proposal.node()) != null) {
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
        around.send(proposal.node(), message);
    }

    /** Whether to ask with high priority: there is no active peer, or there were too few for long; one at a time. */
    private boolean insists(long now) {
        if (proposals.anyHigh()) {
            return false;
        }
        boolean longShort = insistAt.isPresent() && insistAt.getAsLong() <= now;
        if (longShort) {
            insistAt = OptionalLong.of(now + around.jittered(INSIST_MILLIS));
        }
        return longShort || active.isEmpty();
    }

    /**
     * Whether a slot is free. Slots with a sent proposal count as taken, except for our proposal to this peer.
     */
    boolean hasRoom(@Nullable Proposal own) {
        int promised = proposals.awaiting() - (own != null && own.sent() ? 1 : 0);
        return active.size() + promised < around.config().activeSize();
    }

    /** The peer refused the proposal, and is also our contact: asks to join through it. */
    void joinInstead(Peer refuser, long now) {
        ask(open(refuser, Cause.JOIN), now);
    }

    /** Abandons a proposal that did not lead to an edge. */
    void giveUp(Proposal own, long now) {
        withdraw(own);
        if (own.cause() == Cause.JOIN) {
            contacts.failed(now);
        }
    }

    void onLinkUp(Peer peer, long now) {
        views.linked(peer, now);
        Proposal own = proposals.get(peer.node());
        if (own != null && !own.sent()) {
            ask(own, now);
        }
    }

    /** Resends the proposal: if it or its reply was lost with the link, the nodes would be apart until it times out. */
    void onRelinked(NodeId peer) {
        Proposal own = proposals.get(peer);
        MembershipMessage asked = own == null ? null : own.message();
        if (asked != null) {
            around.send(peer, asked);
        }
    }

    void onConnectFailed(NodeId peer, boolean rejected, long now) {
        Proposal own = proposals.get(peer);
        if (own == null || own.sent()) {
            return;
        }
        withdraw(own);
        if (rejected) {
            views.gone(peer, now);
        } else {
            failed(own, now);
        }
    }

    /** A lost peer that still cannot be reached stays remembered as it was; any other counts one failure more. */
    void failed(Proposal own, long now) {
        if (own.cause() != Cause.HEALING) {
            views.failed(own.peer(), now, false);
        }
    }

    void onPendingTimeout(MembershipTimer.Pending timer, long now) {
        Proposal own = proposals.get(timer.peer());
        if (own == null || own.edge() != timer.edge()) {
            return;
        }
        timeouts++;
        giveUp(own, now);
        if (own.sent()) {
            // If the peer accepted and its reply was lost, this ends the edge on its side.
            around.send(own.node(), new Disconnect(own.edge(), Disconnect.Reason.DROPPED));
        }
        failed(own, now);
    }

    /** Abandons all proposals; peers that got one are notified that this node leaves. */
    void leave() {
        for (Proposal own : proposals.all()) {
            withdraw(own);
            if (own.sent()) {
                around.send(own.node(), new Disconnect(own.edge(), Disconnect.Reason.LEAVING));
            }
        }
    }
}
