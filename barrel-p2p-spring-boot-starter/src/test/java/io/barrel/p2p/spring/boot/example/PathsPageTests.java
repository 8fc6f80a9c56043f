package io.barrel.p2p.spring.boot.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import org.junit.jupiter.api.Test;

/** Runs the code of docs/how-to/paths.md. */
class PathsPageTests {

    @Test
    void onlyNodesBehindTheTunnelAreDialledOverIt() {
        TunnelToBerlin tunnel = new TunnelToBerlin();
        PeerAddress address = new PeerAddress("10.2.0.1", 9_100);

        assertThat(tunnel.towards(NodeId.of("orders@berlin-2"), address)).contains(new PeerAddress("127.0.0.1", 7_002));
        assertThat(tunnel.towards(NodeId.of("orders@paris-1"), address)).isEmpty();
    }
}
