package io.barrel.p2p.spring.boot.example;

import io.barrel.p2p.transport.DatagramRelay;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

@Component
class TunnelToBerlin implements DatagramRelay {

    /** The tunnel's local port for each node. */
    private final Map<NodeId, Integer> ports =
            Map.of(NodeId.of("orders@berlin-1"), 7001, NodeId.of("orders@berlin-2"), 7002);

    @Override
    public Optional<PeerAddress> towards(NodeId node, PeerAddress address) {
        return Optional.ofNullable(ports.get(node)).map(port -> new PeerAddress("127.0.0.1", port));
    }
}
