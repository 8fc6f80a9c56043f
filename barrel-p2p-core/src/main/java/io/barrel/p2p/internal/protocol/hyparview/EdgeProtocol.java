package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.internal.protocol.hyparview.ActiveView.Neighbour;
import io.barrel.p2p.internal.protocol.hyparview.EdgeProposals.Cause;
import io.barrel.p2p.internal.protocol.hyparview.EdgeProposals.Proposal;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput.Loss;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Disconnect;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Neighbor.Priority;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.NeighborReply;
import io.barrel.p2p.internal.protocol.hyparview.PeerViews.Disposition;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How two nodes agree on an edge and on its end (docs/contributing/protocol.md, section 5). In the paper the active
 * view is one-sided. Here a peer enters it only when an accepting reply with the random number of the proposed edge is
 * sent or received, and a message about another edge changes nothing. So a late reply, or a disconnect of an edge that
 * was replaced since, is harmless, and an edge that only one side knows ends when it is used.
 */
final class EdgeProtocol {

    private final MembershipContext context;
    private final PeerViews views;
    private final ContactSearch contacts;
    private final ActiveView active;
    private final ProximityOptimizer optimizer;
    private final EdgeRequests requests;

    EdgeProtocol(
            MembershipContext context,
            PeerViews views,
            ContactSearch contacts,
            ProximityOptimizer optimizer,
            EdgeRequests requests) {
        this.context = context;
        this.views = views;
        this.contacts = contacts;
        this.active = views.active();
        this.optimizer = optimizer;
        this.requests = requests;
    }

    /** Accepts a node that joins; true if it is new in the active view, so that other nodes should learn of it. */
    boolean onJoin(Peer from, long edge, long now) {
        views.onReturned(from.node());
        Proposal local = requests.proposalTo(from.node());
        if (winsTieBreak(local, edge)) {
            return false;
        }
        return accept(from, edge, local, true, now);
    }

    void onNeighbor(Peer from, long edge, Priority priority, long now) {
        views.onReturned(from.node());
        Proposal local = requests.proposalTo(from.node());
        if (winsTieBreak(local, edge)) {
            return;
        }
        boolean wanted = local != null && local.isSent() && local.mayEvict();
        if (priority == Priority.HIGH || wanted || active.contains(from.node()) || requests.hasFreeSlot(local)) {
            accept(from, edge, local, false, now);
            return;
        }
        Neighbour farther = priority == Priority.NEARER ? optimizer.replacementVictim(from.node()) : null;
        if (farther != null) {
            acceptInsteadOf(farther, from, edge, local, now);
            return;
        }
        if (local != null && local.isSent()) {
            requests.withdraw(local);
        }
        views.addPassive(from, now);
        context.send(from.node(), new NeighborReply(edge, false));
    }

    /** If two proposals cross, the one with the smaller edge is answered and the other is not. */
    private static boolean winsTieBreak(@Nullable Proposal local, long edge) {
        return local != null && local.isSent() && Long.compareUnsigned(local.edge(), edge) < 0;
    }

    private boolean accept(Peer from, long edge, @Nullable Proposal local, boolean newcomer, long now) {
        Neighbour known = active.get(from.node());
        if (known != null && known.isCrossed(edge)) {
            return false;
        }
        boolean entered = views.addActive(from, edge, newcomer, now);
        withdrawCrossed(local);
        context.send(from.node(), new NeighborReply(edge, true));
        return entered;
    }

    private void acceptInsteadOf(Neighbour farther, Peer from, long edge, @Nullable Proposal local, long now) {
        context.send(from.node(), new NeighborReply(edge, true, farther.peer()));
        views.replaceActive(farther, null, from, edge, now);
        withdrawCrossed(local);
    }

    private void withdrawCrossed(@Nullable Proposal local) {
        if (local != null) {
            requests.withdraw(local);
            Objects.requireNonNull(active.get(local.node())).markCrossed(local.edge());
        }
    }

    void onNeighborReply(Peer from, long edge, boolean accepted, @Nullable Peer displaced, long now) {
        Proposal local = requests.proposalTo(from.node());
        if (local == null || !local.isSent() || local.edge() != edge) {
            Neighbour known = active.get(from.node());
            if (accepted && known != null && known.isCrossed(edge)) {
                // Our reply overtook our withdrawn proposal, so the peer took the proposal for a new one.
                known.markCrossed(known.edge());
                known.update(from, edge);
            } else if (accepted && !active.hasEdge(from.node(), edge)) {
                context.send(from.node(), new Disconnect(edge, Disconnect.Reason.UNKNOWN_EDGE));
            }
            return;
        }
        requests.withdraw(local);
        if (!accepted) {
            onRefused(local, from, now);
            return;
        }
        Neighbour farther = local.cause() == Cause.OPTIMIZATION ? optimizer.replacementVictim(from.node()) : null;
        if (farther != null && active.isFull()) {
            views.replaceActive(farther, displaced, from, edge, now);
        } else if (active.isFull() && !local.mayEvict()) {
            views.addPassive(from, now);
            context.send(from.node(), new Disconnect(edge, Disconnect.Reason.DROPPED));
        } else {
            views.addActive(from, edge, requests.splitsEdge(local), now);
        }
    }

    private void onRefused(Proposal local, Peer by, long now) {
        views.addPassive(by, now);
        if (local.joinOnRefusal()) {
            requests.joinInstead(by, now);
            return;
        }
        requests.onRefused(local, now);
        if (local.cause() == Cause.JOIN) {
            contacts.onEnded(now);
        }
    }

    void onDisconnect(Peer from, long edge, Disconnect.Reason reason, long now) {
        boolean leaving = reason == Disconnect.Reason.LEAVING;
        Neighbour neighbour = views.neighbourByEdge(from.node(), edge);
        if (neighbour != null) {
            views.removeActive(
                    neighbour,
                    leaving ? DownReason.GRACEFUL : DownReason.DROPPED,
                    leaving ? Disposition.GONE : Disposition.KEPT,
                    now);
            return;
        }
        Proposal local = requests.proposalTo(from.node());
        if ((local != null && local.isSent() && local.edge() != edge) || active.contains(from.node())) {
            return;
        }
        if (local != null && leaving) {
            requests.abandon(local, now);
        } else if (local != null && local.isSent()) {
            requests.withdraw(local);
            onRefused(local, from, now);
        }
        if (leaving) {
            views.onDeparted(from.node(), now);
        }
    }

    void onLinkLost(NodeId peer, Loss loss, long now) {
        Neighbour neighbour = active.get(peer);
        if (neighbour != null) {
            views.removeActive(neighbour, downReason(loss), disposition(loss), now);
        } else if (disposition(loss) == Disposition.GONE) {
            views.onDeparted(peer, now);
        }
        Proposal local = requests.proposalTo(peer);
        if (local == null || !local.isSent()) {
            return; // A proposal that has no link yet waits for the outcome of its own Connect.
        }
        requests.abandon(local, now);
        if (loss == Loss.FAILED) {
            requests.recordFailure(local, now);
        }
    }

    private static DownReason downReason(Loss loss) {
        return switch (loss) {
            case FAILED -> DownReason.NODEDOWN;
            case PEER_STOPPED -> DownReason.GRACEFUL;
            case REJECTED -> DownReason.REJECTED;
            case IDLE -> DownReason.DROPPED;
        };
    }

    private static Disposition disposition(Loss loss) {
        return switch (loss) {
            case FAILED -> Disposition.FAILED;
            case PEER_STOPPED, REJECTED -> Disposition.GONE;
            case IDLE -> Disposition.KEPT;
        };
    }
}
