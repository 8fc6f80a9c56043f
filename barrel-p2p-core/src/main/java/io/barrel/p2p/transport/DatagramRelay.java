package io.barrel.p2p.transport;

import io.barrel.p2p.replica.PartConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * Defines which nodes are dialled over a relay of yours: a program that receives UDP packets at an address of its own,
 * and forwards them to the node and back, as a tunnel or a proxy does. Both nodes encrypt what it forwards, and
 * authenticate each other. It may drop packets, and may always drop those with more than 1,200 bytes of payload.
 *
 * <p>It is part of a node's configuration: {@code BarrelP2pConfig.builder().with(relay)}. Clusters in memory have none.
 */
@FunctionalInterface
public interface DatagramRelay extends PartConfig {

    /**
     * Where to dial a node. Called for each dial of a node whose name is known, by several threads, which also look up
     * the names of hosts. It may block, but has 3 seconds for all; if it throws, the dial fails.
     *
     * @param address where the node itself is dialled: the address that it advertises, or that of a contact
     * @return the address at which the relay receives packets for that node; empty to dial the node itself
     */
    Optional<PeerAddress> towards(NodeId node, PeerAddress address);

    /**
     * How long a node may take to answer a dial, over a relay or not, for instance because a tunnel to it has to be set
     * up first. Called after {@link #towards}, in the same way. A node that looks for its contacts waits for the
     * slowest of them. A lost neighbour is redialled for {@link LinkConfig#redialBound}, whatever this says.
     *
     * @return at most {@link LinkConfig#channelIdleTimeout}, after which the dial fails anyway; empty for 3 seconds
     */
    default Optional<Duration> timeout(NodeId node) {
        return Optional.empty();
    }
}
