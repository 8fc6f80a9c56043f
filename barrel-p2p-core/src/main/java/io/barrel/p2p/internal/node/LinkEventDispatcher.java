package io.barrel.p2p.internal.node;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.plumtree.Plumtree;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Notifies the protocols of a node, in the order they need, of links that come up or go down, and of changes of the
 * active view.
 */
final class LinkEventDispatcher {

    private final MachineContext context;
    private final NodeOverlay overlay;
    private final Plumtree gossip;
    private final NodeRoster roster;
    private final ReplicatedStates states;
    private final NodeExchange exchange;

    /** Neighbours whose edge was agreed over a superseded link while there was no other. No sync can begin yet. */
    private final Set<NodeId> awaitingLink = new HashSet<>();

    /** The link that has just ended, while the overlay handles its end; otherwise null. */
    private NodeInput.@Nullable Unlinked ending;

    /** Creates the dispatcher for a node without links. */
    LinkEventDispatcher(
            MachineContext context,
            NodeOverlay overlay,
            Plumtree gossip,
            NodeRoster roster,
            ReplicatedStates states,
            NodeExchange exchange) {
        this.context = context;
        this.overlay = overlay;
        this.gossip = gossip;
        this.roster = roster;
        this.states = states;
        this.exchange = exchange;
    }

    void onLinked(NodeInput.Linked linked) {
        Peer peer = linked.peer();
        roster.enqueue(replica -> replica.onLinked(peer.node(), linked.incarnation()));
        announceIfAwaited(peer.node());
        // An edge over other nodes would be lost if one of them fails, and the peer would be suspected although it is
        // well.
        MembershipInput link = linked.over() == null
                ? new MembershipInput.LinkUp(peer)
                : new MembershipInput.ConnectFailed(peer.node(), false);
        context.steps.addLater(() -> overlay.handle(link));
        context.steps.addLater(() -> exchange.onLinked(peer.node(), linked.incarnation(), linked.over()));
    }

    void onRelinked(NodeInput.Relinked relinked) {
        overlay.handle(new MembershipInput.Relinked(relinked.peer()));
        if (relinked.lost()) {
            gossip.onLinkReplaced(relinked.peer(), context.now);
        }
        roster.enqueue(replica -> replica.onLinked(relinked.peer(), relinked.incarnation()));
        announceIfAwaited(relinked.peer());
        context.steps.addLater(() -> exchange.onLinkReplaced(relinked.peer(), relinked.incarnation(), relinked.over()));
    }

    private void announceIfAwaited(NodeId peer) {
        if (awaitingLink.remove(peer)) {
            states.enqueue(new ReplicaInput.NeighbourUp(peer), context.now);
        }
    }

    /**
     * Reports the end of a link. If the peer has restarted, its former incarnation is gone, but the new one must not be
     * suspected.
     */
    void onUnlinked(NodeInput.Unlinked unlinked) {
        if (unlinked.portClosed() && !overlay.membership().isActive(unlinked.peer())) {
            roster.enqueue(replica -> replica.onNeighbourDown(unlinked.peer(), DownReason.NODEDOWN, true));
        }
        ending = unlinked;
        overlay.handle(new MembershipInput.LinkLost(unlinked.peer(), unlinked.loss()));
        ending = null;
        context.steps.addLater(() -> exchange.onUnlinked(unlinked.peer()));
    }

    void onConnectFailed(NodeInput.ConnectFailed failed) {
        overlay.handle(new MembershipInput.ConnectFailed(failed.peer(), failed.refused()));
        context.steps.addLater(() -> exchange.onConnectFailed(failed.peer(), failed.refused(), failed.detail()));
    }

    /** Tells the other protocols that the overlay has a new neighbour. */
    void onNeighbourUp(PeerUp up) {
        context.steps.add(() -> gossip.onNeighbourUp(up.node(), context.now));
        roster.enqueue(replica -> replica.onNeighbourUp(up.node()));
        if (context.ports.links().isLinked(up.node())) {
            states.enqueue(new ReplicaInput.NeighbourUp(up.node()), context.now);
        } else {
            awaitingLink.add(up.node());
        }
    }

    /** Tells the other protocols that the overlay has lost a neighbour. */
    void onNeighbourDown(PeerDown down) {
        awaitingLink.remove(down.node());
        NodeInput.Unlinked cause = ending != null && ending.peer().equals(down.node()) ? ending : null;
        DownReason reason = cause != null && cause.restarted() ? DownReason.DROPPED : down.reason();
        if (reason != DownReason.SHUTDOWN) {
            // While a node leaves, it still forwards broadcasts to its former neighbours, until the leave protocol
            // ends.
            context.steps.add(() -> gossip.onNeighbourDown(down.node(), context.now));
        }
        roster.enqueue(replica -> replica.onNeighbourDown(down.node(), reason, cause != null && cause.portClosed()));
        states.enqueue(new ReplicaInput.NeighbourDown(down.node()), context.now);
    }
}
