package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.Requires;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host that has further addresses, as Linux has all of 127.0.0.0/8. */
@Requires(HostFeature.SHARED_UDP_PORTS)
class SecondAddressTests {

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.0.1.1", "127.0.0.2", "127.0.0.9"})
    void nodeBoundToEveryAddressIsReachedAtEach(String host) {
        try (TransportTestNode a =
                        TransportTestNode.named("a").bindAddress("0.0.0.0").start();
                TransportTestNode b = TransportTestNode.start("b")) {
            PeerAddress second = new PeerAddress(host, a.address().port());
            Link link = b.link(a, second);
            b.send(link, Protocols.MEMBERSHIP, new byte[100_000]);
            await().until(() -> a.frames.size() == 1);
            assertThat(link.remoteAddress()).isEqualTo(second);
        }
    }

    /** Also after the peer has got another port from its NAT. */
    @Test
    @Tag("long")
    void answersLeaveFromTheAddressThatWasDialled() {
        try (TransportTestNode a =
                        TransportTestNode.named("a").bindAddress("0.0.0.0").start();
                TransportTestNode b = TransportTestNode.start("b");
                UdpRelay firewall = new UdpRelay(
                        new PeerAddress("127.0.1.1", a.address().port()), (toServer, number, datagram) -> false)) {
            Link link = b.link(a, firewall.address());
            firewall.rebind();
            b.send(link, Protocols.MEMBERSHIP, new byte[100_000]);
            await().until(() -> a.frames.size() == 1);
            a.send(a.lastLink(), Protocols.MEMBERSHIP, new byte[100_000]);
            await().until(() -> b.frames.size() == 1);
            assertThat(a.ends).isEmpty();
            assertThat(b.ends).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "127.0.0.1", "127.0.0.9"})
    void portIsTakenForOthersUntilTheNodeStops(String host) {
        TransportTestNode.Builder other = TransportTestNode.named("b").bindAddress(host);
        try (TransportTestNode a =
                TransportTestNode.named("a").bindAddress("0.0.0.0").start()) {
            other.port(a.address().port());
            assertThatThrownBy(other::start)
                    .isInstanceOfSatisfying(
                            NodeStartException.class,
                            e -> assertThat(e.kind()).isEqualTo(NodeStartException.Kind.BIND_FAILED));
        }
        // The node may free the port a moment after it was closed.
        await().ignoreExceptionsInstanceOf(NodeStartException.class).until(() -> {
            other.start().close();
            return true;
        });
    }
}
