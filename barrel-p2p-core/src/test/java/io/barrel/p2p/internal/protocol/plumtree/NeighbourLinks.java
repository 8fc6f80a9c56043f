package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.wire.NodeId;
import java.util.function.Predicate;

/** The links of a node that has no channels. */
public record NeighbourLinks(Predicate<NodeId> congested) implements GossipLinks {

    @Override
    public boolean isCongested(NodeId node) {
        return congested.test(node);
    }

    @Override
    public boolean isDirect(NodeId node) {
        return false;
    }

    @Override
    public boolean receivedWithin(NodeId node, long millis) {
        return false;
    }
}
