package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.io.link.Link;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The transport asks its listener before a timeout ends something. */
@Tag("long")
@Tag("extended")
class OverloadedTransportTests {

    private static final long HOUR_MILLIS = 3_600_000;

    @Test
    void dialWaitsWhileResponsesAreSlow() {
        try (TransportTestNode server = TransportTestNode.start("server");
                TransportTestNode client = TransportTestNode.start("client");
                UdpRelay path = new UdpRelay(server.address(), (toServer, number) -> true)) {
            client.minIdleMillis = HOUR_MILLIS;

            client.dial(path.address(), false, 100);

            awaitExtensions(client);
            assertThat(client.dialFailures).isEmpty();
            client.minIdleMillis = 0;
            await().atMost(AWAIT_TIMEOUT).until(() -> client.dialFailures.size() == 1);
        }
    }

    @Test
    void handshakeWaitsWhileResponsesAreSlow() {
        try (TransportTestNode server = TransportTestNode.named("server")
                        .handshakeTimeout(Duration.ofMillis(100))
                        .start();
                TransportTestNode client = TransportTestNode.start("client")) {
            server.minIdleMillis = HOUR_MILLIS;
            client.authenticator.silent = true;

            client.dial(server.address());

            awaitExtensions(server);
            assertThat(server.transport.statistics().pendingHandshakes()).isOne();
            server.minIdleMillis = 0;
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> server.transport.statistics().pendingHandshakes() == 0);
        }
    }

    @Test
    void silentLinkStaysWhileResponsesAreSlow() {
        try (TransportTestNode server = TransportTestNode.start("server");
                TransportTestNode client = TransportTestNode.startImpatient("client");
                UdpRelay path = new UdpRelay(server.address(), (toServer, number) -> false)) {
            Link link = client.link(server, path.address());
            client.minIdleMillis = HOUR_MILLIS;
            path.cut();

            client.run(() -> link.watch(true));

            awaitExtensions(client);
            assertThat(client.ends).isEmpty();
            client.minIdleMillis = 0;
            await().atMost(AWAIT_TIMEOUT).until(() -> client.ends.size() == 1);
        }
    }

    private static void awaitExtensions(TransportTestNode node) {
        await().atMost(AWAIT_TIMEOUT).until(() -> node.expiredTimeouts.get() >= 2);
    }
}
