package io.barrel.p2p.internal.runtime.link;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.node.NodeLinks;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput.Loss;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A read-only view of the link table for the state machines. Confined to the loop. */
public final class LinkView implements NodeLinks {

    /** Bytes that may wait for a peer before it gets only the ids of broadcasts: the size of the largest broadcast. */
    static final long CONGESTED = 1 << 20;

    private final LinkTable links;

    /** A view of these links. */
    public LinkView(LinkTable links) {
        this.links = links;
    }

    /** The peer at the other end, with the address that it advertises. */
    public static Peer peer(Link link) {
        return new Peer(link.peer(), link.session().address());
    }

    /** How a link was lost, as membership needs it. */
    public static Loss loss(LinkEnd end) {
        return switch (end.reason()) {
            case IDLE -> Loss.IDLE;
            case REJECTED -> Loss.REJECTED;
            case SHUTDOWN -> end.by() == LinkEnd.By.PEER ? Loss.PEER_STOPPED : Loss.IDLE;
            default -> Loss.FAILED;
        };
    }

    @Override
    public boolean isLinked(NodeId node) {
        return links.link(node).isPresent();
    }

    @Override
    public boolean receivedWithin(NodeId node, long millis) {
        return links.link(node).filter(link -> link.silenceMillis() <= millis).isPresent();
    }

    @Override
    public boolean isDirect(NodeId node) {
        return links.link(node).filter(link -> link.route().isEmpty()).isPresent();
    }

    @Override
    public int lanes() {
        return Link.LANES;
    }

    @Override
    public boolean isWritable(NodeId node, int lane) {
        Optional<Link> link = links.link(node);
        return link.isPresent() && link.get().pendingBytes(lane) < Link.LANE_HIGH_WATER;
    }

    @Override
    public boolean isCongested(NodeId node) {
        return links.link(node).filter(link -> link.pendingBytes() > CONGESTED).isPresent();
    }

    /** The incarnation of a node that is linked; 0 if it is not. */
    public long incarnation(NodeId node) {
        return links.link(node).map(link -> link.session().incarnation()).orElse(0L);
    }

    /** The route over which a node is linked; null if the link is direct, or there is none. */
    public @Nullable Route route(NodeId node) {
        return links.link(node).flatMap(Link::route).orElse(null);
    }

    @Override
    public long rttNanos(NodeId node) {
        return links.link(node).map(link -> link.statistics().rttNanos()).orElse(0L);
    }
}
