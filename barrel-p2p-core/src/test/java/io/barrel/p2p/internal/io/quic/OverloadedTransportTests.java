package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.wire.PeerAddress;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The transport asks its listener before a timeout ends something, and sheds only what waits in its socket. */
@Tag("long")
@Tag("extended")
class OverloadedTransportTests {

    private static final long HOUR_MILLIS = 3_600_000;

    @Test
    void dialWaitsWhileResponsesAreSlow() {
        try (TransportTestNode server = TransportTestNode.start("server");
                TransportTestNode client = TransportTestNode.start("client");
                UdpRelay path = new UdpRelay(server.address(), (toServer, number, datagram) -> true)) {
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
                UdpRelay path = new UdpRelay(server.address(), (toServer, number, datagram) -> false)) {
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

    @Test
    void backlogInTheSocketIsShedAndItsClientsGetThroughLater() {
        try (TransportTestNode server = TransportTestNode.start("server");
                TransportTestNode client = TransportTestNode.start("client")) {
            // A node sheds only after it has seen that its markers arrive.
            client.link(server, server.address());
            AtomicBoolean throttled = new AtomicBoolean(true);
            SharedSocket socket = assertThat(server.transport)
                    .extracting("socket", type(SharedSocket.class))
                    .actual();
            server.run(() -> socket.pipeline().addFirst(slowReader(throttled)));

            for (int i = 0; i < 100; i++) {
                client.dial(server.address());
            }

            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> server.transport.statistics().handshakesShed() > 0);
            throttled.set(false);
            await().atMost(AWAIT_TIMEOUT).until(() -> client.links.size() == 101);
        }
    }

    /** One peer never hears the server and retransmits its Initial packets; the other never authenticates. */
    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "0.0.0.0"})
    void handshakesThatWaitForTheirPeersShedNothing(String bindAddress) {
        try (TransportTestNode server = TransportTestNode.named("server")
                        .bindAddress(bindAddress)
                        .start();
                TransportTestNode deaf = TransportTestNode.start("deaf");
                TransportTestNode silent = TransportTestNode.start("silent");
                TransportTestNode healthy = TransportTestNode.start("healthy")) {
            PeerAddress address = new PeerAddress("127.0.0.1", server.address().port());
            silent.authenticator.silent = true;
            try (UdpRelay oneWay = new UdpRelay(address, (toServer, number, datagram) -> !toServer)) {
                for (int i = 1; i <= 24; i++) {
                    int pending = i;
                    if (i <= 4) {
                        deaf.dial(oneWay.address());
                    } else {
                        silent.dial(address);
                    }
                    await().atMost(AWAIT_TIMEOUT)
                            .until(() -> server.transport.statistics().pendingHandshakes() >= pending);
                }

                healthy.link(server, address);

                assertThat(server.transport.statistics().handshakesShed()).isZero();
            }
        }
    }

    /** Takes 50 ms for each datagram while it is throttled. */
    private static ChannelHandler slowReader(AtomicBoolean throttled) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object packet) {
                if (throttled.get()) {
                    LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
                }
                context.fireChannelRead(packet);
            }
        };
    }

    private static void awaitExtensions(TransportTestNode node) {
        await().atMost(AWAIT_TIMEOUT).until(() -> node.expiredTimeouts.get() >= 2);
    }
}
