package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The path statistics that the codec reports for a link. */
class PathStatsReaderTests {

    private static final int BYTES = 500_000;

    @AutoClose
    private final TransportTestNode a = TransportTestNode.start("a");

    @AutoClose
    private final TransportTestNode b = TransportTestNode.start("b");

    private static PeerPath path(TransportTestNode node, Link link) {
        return node.onLoop(link::path).orElseThrow();
    }

    private void sendMuch(Link link) {
        int before = b.frames.size();
        a.send(link, Protocols.MEMBERSHIP, new byte[BYTES]);
        await().atMost(AWAIT_TIMEOUT).until(() -> b.frames.size() > before);
    }

    @Test
    void statisticsAreThoseOfTheLink() {
        Link link = a.link(b);
        sendMuch(link);

        PeerPath path = path(a, link);

        assertThat(path.node()).isEqualTo(link.peer());
        assertThat(path.address()).contains(b.address());
        assertThat(path.via()).isEmpty();
        assertThat(path.since()).isEqualTo(link.statistics().since());
        assertThat(path.roundTrip()).isBetween(Duration.ofNanos(1_000), Duration.ofSeconds(5));
        assertThat(path.window()).isGreaterThan(path.packetSize());
        assertThat(path.packetSize()).isBetween(PathMtu.UNPROBED, PathMtu.MAX_SIZE);
        assertThat(path.packetsSent()).isBetween((long) BYTES / PathMtu.MAX_SIZE, (long) BYTES);
        assertThat(path.bytesSent()).isGreaterThan(BYTES);
        assertThat(path.bytesReceived()).isPositive().isLessThan(BYTES);
        assertThat(path(b, b.lastLink()).bytesReceived()).isGreaterThan(BYTES);
    }

    @Test
    void lossesAreCountedAndRemainWhenTheLinkHasEnded() {
        AtomicBoolean lossy = new AtomicBoolean();
        try (UdpRelay relay =
                new UdpRelay(b.address(), (toServer, number, datagram) -> lossy.get() && toServer && number % 5 == 0)) {
            Link link = a.link(b, relay.address());
            lossy.set(true);
            sendMuch(link);

            PeerPath path = path(a, link);
            assertThat(path.packetsLost()).isPositive().isLessThan(path.packetsSent());

            a.run(() -> link.close(CloseReason.SHUTDOWN));
            await().atMost(AWAIT_TIMEOUT).until(() -> !a.ends.isEmpty());
            assertThat(a.onLoop(link::path)).isEmpty();
            assertThat(a.transport.statistics().packetsSent()).isGreaterThanOrEqualTo(path.packetsSent());
            assertThat(a.transport.statistics().packetsLost()).isGreaterThanOrEqualTo(path.packetsLost());
        }
    }

    @Test
    void packetsAreSmallAfterLargeOnesDidNotGetThrough() {
        Link link = a.link(b);
        sendMuch(link);

        a.run(() ->
                PacketSizeLimiter.of(((QuicLink) link).connection().channel()).shrink());

        assertThat(path(a, link).packetSize()).isEqualTo(PathMtu.UNPROBED);
    }

    @Test
    void addressIsWhereAPeerBehindANatIsNow() {
        try (UdpRelay nat = new UdpRelay(b.address(), (toServer, number, datagram) -> false)) {
            Link link = a.link(b, nat.address());
            Link theirs = b.lastLink();
            Optional<PeerAddress> before = path(b, theirs).address();
            assertThat(before).contains(theirs.remoteAddress());

            nat.rebind();
            sendMuch(link);

            await().atMost(AWAIT_TIMEOUT).until(() -> !path(b, theirs).address().equals(before));
            assertThat(path(b, theirs).roundTrip()).isPositive();
            assertThat(b.ends).isEmpty();
        }
    }
}
