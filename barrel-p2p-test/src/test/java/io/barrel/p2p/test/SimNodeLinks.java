package io.barrel.p2p.test;

import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.node.NodeLinks;
import io.barrel.p2p.wire.NodeId;

/**
 * The links as a simulated node knows them. Keep-alives are not simulated: a link counts as alive while its other end
 * is responsive.
 */
final class SimNodeLinks implements NodeLinks {

    private final SimNetwork network;
    private final SimNode node;
    private final SimPaths paths;

    SimNodeLinks(SimNetwork network, SimNode node) {
        this.network = network;
        this.node = node;
        this.paths = network.paths();
    }

    @Override
    public boolean isLinked(NodeId peer) {
        return node.link(peer) != null && !node.redialled().contains(peer);
    }

    @Override
    public boolean isDirect(NodeId peer) {
        SimLink link = node.link(peer);
        return link != null && link.route(node) == null;
    }

    /** Links are never busy. */
    @Override
    public boolean isCongested(NodeId peer) {
        return false;
    }

    @Override
    public int lanes() {
        return Link.LANES;
    }

    @Override
    public boolean isWritable(NodeId peer, int lane) {
        return isLinked(peer);
    }

    @Override
    public boolean receivedWithin(NodeId peer, long millis) {
        SimLink link = node.link(peer);
        if (link == null || link.isCut()) {
            return false;
        }
        if (!node.hasActive(peer) && network.now() - Math.max(link.since(), link.lastUsed(node)) > millis) {
            return false;
        }
        SimNode other = link.other(node);
        return other.isResponsive() && !link.isMute(other) && paths.isReachable(other, node);
    }
}
