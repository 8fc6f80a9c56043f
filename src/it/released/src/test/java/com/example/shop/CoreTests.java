package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.discovery.StaticDiscovery;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.test.ClusterEvent;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.QuicCluster;
import io.barrel.p2p.test.TestCluster;
import io.barrel.p2p.test.TestNode;
import io.barrel.p2p.test.udp.Direction;
import io.barrel.p2p.test.udp.UdpFaultProxy;
import io.barrel.p2p.test.udp.UdpFaults;
import io.barrel.p2p.wire.NodeId;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The core and the test kit without Spring. */
class CoreTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void nodeFindsItsClusterThroughABackendAndAProxy(@TempDir Path directory) {
        try (QuicCluster cluster = TestCluster.quic(1);
                UdpFaultProxy proxy = UdpFaultProxy.to(new InetSocketAddress(
                        "127.0.0.1",
                        cluster.node(0)
                                .p2p()
                                .node()
                                .orElseThrow()
                                .self()
                                .address()
                                .port()))) {
            proxy.faults(Direction.TO_TARGET, UdpFaults.NONE.withDelay(Duration.ofMillis(1), Duration.ZERO));
            int port = proxy.address().getPort();
            DiscoveryBackend backend = new StaticDiscovery(List.of(ContactSpec.parse("127.0.0.1:" + port, port)));
            BarrelP2pConfig config = BarrelP2pConfig.builder()
                    .nodeName(NodeId.of("plain@example"))
                    .bindAddress("127.0.0.1")
                    .listenPort(0)
                    .dataDir(directory.resolve("data"))
                    .discovery(List.of(backend))
                    .auth(AuthConfig.builder()
                            .cookie(Cookie.of(TestCluster.COOKIE))
                            .build())
                    .build();

            try (BarrelP2p node = BarrelP2p.create(config)) {
                node.start();

                cluster.await(() -> node.roster().count(MemberStatus.ALIVE) == 2, MINUTE);
                assertThat(node.trustStore().find(cluster.node(0).name()).map(Pin::source))
                        .hasValue(Pin.Source.TOFU);
                assertThat(proxy.counts(Direction.TO_TARGET).received()).isPositive();
            }
        }
    }

    @Test
    void wrongConfigurationNamesTheProperty() {
        assertThatExceptionOfType(InvalidConfigurationException.class)
                .isThrownBy(() -> BarrelP2pConfig.builder().listenPort(70_000).build())
                .withMessageContaining("listen-port");
    }

    @Test
    void faultsAreMadeAndRepaired() {
        try (InMemoryCluster cluster = TestCluster.builder(3).seed(42).inMemory()) {
            cluster.latency(Duration.ofMillis(2), Duration.ofMillis(4));
            cluster.awaitConnected();
            TestNode victim = cluster.node(2);

            cluster.crash(victim);
            cluster.advance(MINUTE);
            assertThat(cluster.events())
                    .map(ClusterEvent::event)
                    .contains(new PeerDown(victim.name(), DownReason.NODEDOWN));

            cluster.restart(victim);
            cluster.awaitConnected();
            cluster.stop(victim);
            cluster.advance(MINUTE);
            assertThat(cluster.node(0).p2p().roster().member(victim.name()).map(Member::status))
                    .hasValue(MemberStatus.LEFT);
        }
    }
}
