package io.barrel.p2p.discovery;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import org.jspecify.annotations.Nullable;

/**
 * A seed node: a node through which to join the cluster.
 *
 * @param node its name, if known; the node that answers must then have that name
 * @param address the address to dial
 */
public record Contact(@Nullable NodeId node, PeerAddress address) {

    @Override
    public String toString() {
        return node == null ? address.toString() : node + " at " + address;
    }
}
