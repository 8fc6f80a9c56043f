package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.internal.protocol.hyparview.ActiveView.Neighbour;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.ForwardJoin;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.List;
import java.util.Set;

/** The FORWARD_JOIN of HyParView: a random walk from each active peer of the contact (DSN 2007, section 4.2). */
final class ForwardJoinProtocol {

    private final MembershipContext context;
    private final PeerViews views;
    private final EdgeRequests requests;

    ForwardJoinProtocol(MembershipContext context, PeerViews views, EdgeRequests requests) {
        this.context = context;
        this.views = views;
        this.requests = requests;
    }

    /**
     * This node is the contact: starts a walk at each other active peer. If edges are split, this node and each walk
     * give the new node two neighbours, so fewer walks fill its view.
     */
    void begin(Peer joiner) {
        int activeSize = context.config().activeSize();
        views.active().all().stream()
                .filter(peer -> !peer.node().equals(joiner.node()))
                .limit(context.isSparse() ? Math.max(1, activeSize / 2 - 1) : activeSize)
                .forEach(peer -> forward(peer, joiner, context.config().arwl()));
    }

    private void forward(Neighbour to, Peer joiner, int ttl) {
        context.send(to.node(), new ForwardJoin(to.edge(), joiner, ttl));
    }

    /** A walk arrived over an edge that both sides know. */
    void onForwardJoin(NodeId from, Peer joiner, int claimedTtl, long now) {
        if (context.isSelf(joiner.node())) {
            return;
        }
        views.onReturned(joiner.node());
        HyParViewConfig config = context.config();
        int ttl = Math.max(0, Math.min(claimedTtl, config.arwl()));
        if (ttl == 0 || views.active().size() == 1) {
            requests.acceptForwardJoin(from, joiner, now);
            return;
        }
        if (ttl == config.prwl()) {
            views.mergeSample(List.of(joiner), Set.of(), now);
        }
        Neighbour next =
                views.active().random(context.random(), node -> node.equals(from) || node.equals(joiner.node()));
        if (next != null) {
            forward(next, joiner, ttl - 1);
        } else {
            requests.acceptForwardJoin(from, joiner, now);
        }
    }
}
