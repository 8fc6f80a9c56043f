package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.transport.DatagramRelay;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Nodes that are dialled over a relay of the application. */
class DatagramRelayTests {

    private static final NodeId B = NodeId.of("b@test");

    /** Nobody is there. */
    private static final PeerAddress ADVERTISED = new PeerAddress("nowhere.test", 9);

    @AutoClose
    private final TransportTestNode b = TransportTestNode.start("b");

    private static TransportTestNode dialler(DatagramRelay relay) {
        return TransportTestNode.named("a").relay(relay).start();
    }

    private static void dial(TransportTestNode node, PeerAddress address) {
        node.run(() -> node.transport.dial(new DialRequest(address, B, 0, false, AWAIT_TIMEOUT.toMillis())));
    }

    private void assertLinkedAt(TransportTestNode a, PeerAddress address) {
        await().atMost(AWAIT_TIMEOUT).until(() -> !a.links.isEmpty());
        assertThat(a.lastLink().remoteAddress()).isEqualTo(address);
        a.send(a.lastLink(), Protocols.MEMBERSHIP, new byte[100_000]);
        await().atMost(AWAIT_TIMEOUT).until(() -> b.frames.size() == 1);
    }

    @Test
    void nodeIsReachedWhereItsRelayTakesPackets() {
        try (UdpRelay relay = new UdpRelay(b.address(), (toServer, number, datagram) -> false);
                TransportTestNode a = dialler((node, address) ->
                        Optional.of(relay.address()).filter(at -> node.equals(B) && address.equals(ADVERTISED)))) {
            dial(a, ADVERTISED);

            assertLinkedAt(a, relay.address());
            assertThat(a.authenticator.parameters.element().peerAddress())
                    .as("the node would take it for its own")
                    .isNull();
        }
    }

    @Test
    void nodeWithoutARelayIsDialledItself() {
        try (TransportTestNode a = dialler((node, address) -> Optional.empty())) {
            dial(a, b.address());

            assertLinkedAt(a, b.address());
            assertThat(a.authenticator.parameters.element().peerAddress()).isEqualTo(b.address());
        }
    }

    /** The default for a first dial is 3 seconds. */
    @Test
    void dialLastsAsLongAsTheRelaySays() {
        DatagramRelay shortTimeout = new DatagramRelay() {
            @Override
            public Optional<PeerAddress> towards(NodeId node, PeerAddress address) {
                return Optional.empty();
            }

            @Override
            public Optional<Duration> timeout(NodeId node) {
                return Optional.of(Duration.ofMillis(node.equals(B) ? 123 : 456));
            }
        };
        try (UdpRelay silent = new UdpRelay(b.address(), (toServer, number, datagram) -> true);
                TransportTestNode a = dialler(shortTimeout)) {
            dial(a, silent.address());

            await().atMost(AWAIT_TIMEOUT.dividedBy(2)).until(() -> !a.dialFailures.isEmpty());
            assertThat(a.dialFailures)
                    .singleElement()
                    .satisfies(failure -> assertThat(failure.detail()).endsWith("within 123 ms"));
        }
    }

    @Test
    void dialFailsIfTheRelayDoes() {
        try (TransportTestNode a = dialler((node, address) -> {
            throw new IllegalStateException("the tunnel is down");
        })) {
            dial(a, b.address());

            await().atMost(AWAIT_TIMEOUT).until(() -> !a.dialFailures.isEmpty());
            assertThat(a.dialFailures).singleElement().satisfies(failure -> {
                assertThat(failure.kind()).isEqualTo(DialFailure.Kind.UNRESOLVED);
                assertThat(failure.detail()).contains("b@test", "the tunnel is down");
            });
        }
    }
}
