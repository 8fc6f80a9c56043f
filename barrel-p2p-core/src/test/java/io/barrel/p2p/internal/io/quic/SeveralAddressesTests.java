package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.Requires;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

/** A name with several addresses; Linux has all of 127.0.0.0/8. */
@Requires(HostFeature.LOOPBACK_RANGE)
class SeveralAddressesTests {

    private static TransportTestNode dialler(String... addresses) {
        return TransportTestNode.named("dialler")
                .names(host -> {
                    InetAddress[] found = new InetAddress[addresses.length];
                    for (int i = 0; i < found.length; i++) {
                        found[i] = InetAddress.getByName(addresses[i]);
                    }
                    return found;
                })
                .start();
    }

    @Test
    void nodeIsFoundBehindAddressesWhereNobodyAnswers() {
        try (TransportTestNode node = TransportTestNode.start("node");
                TransportTestNode dialler = dialler("127.0.0.7", "127.0.0.8", "127.0.0.1")) {
            PeerAddress name = new PeerAddress("node.test", node.address().port());
            assertThat(dialler.link(node, name).remoteAddress()).isEqualTo(node.address());
            await().until(() -> dialler.transport.statistics().pendingHandshakes() == 0);
        }
    }

    @Test
    void nodeIsFoundBesideOneThatRefuses() {
        try (TransportTestNode other = TransportTestNode.start("other");
                TransportTestNode node = TransportTestNode.named("node")
                        .bindAddress("127.0.0.2")
                        .port(other.address().port())
                        .start();
                TransportTestNode dialler = dialler("127.0.0.1", "127.0.0.2")) {
            other.authenticator.refusal = AuthFailure.REJECTED;
            PeerAddress name = new PeerAddress("node.test", node.address().port());
            assertThat(dialler.link(node, name).peer()).isEqualTo(NodeId.of("node@test"));
            assertThat(dialler.dialFailures).isEmpty();

            node.authenticator.refusal = AuthFailure.REJECTED;
            dialler.dial(name);
            await().until(() -> !dialler.dialFailures.isEmpty());
            assertThat(dialler.dialFailures)
                    .singleElement()
                    .satisfies(failure -> assertThat(failure.authentication()).isEqualTo(AuthFailure.REJECTED));
        }
    }

    @Test
    void failureIsReportedOnceWhenNobodyAnswers() {
        try (TransportTestNode dialler = dialler("127.0.0.7", "127.0.0.8")) {
            dialler.dial(new PeerAddress("nobody.test", 9), false, 600);
            await().until(() -> !dialler.dialFailures.isEmpty());
            assertThat(dialler.dialFailures)
                    .singleElement()
                    .satisfies(failure -> assertThat(failure.kind()).isEqualTo(DialFailure.Kind.UNREACHABLE));
        }
    }
}
