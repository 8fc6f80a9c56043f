package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.ClosedPortDetector.Probe;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.Requires;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class LossTests {

    private static final LinkEnd LOST = new LinkEnd(LinkEnd.By.LOST, CloseReason.NONE);

    @Test
    void silentPeerIsLostOnBothSidesOfAWatchedLink() {
        try (TransportTestNode a = TransportTestNode.startImpatient("a");
                TransportTestNode b = TransportTestNode.startImpatient("b");
                UdpRelay relay = new UdpRelay(b.address(), (toServer, number, datagram) -> false)) {
            Link ours = a.link(b, relay.address());
            Link theirs = b.lastLink();
            a.run(() -> ours.watch(true));
            b.run(() -> theirs.watch(true));
            relay.cut();
            await().atMost(AWAIT_TIMEOUT).until(() -> a.ends.size() == 1 && b.ends.size() == 1);
            assertThat(a.ends).containsExactly(LOST);
            assertThat(b.ends).containsExactly(LOST);
        }
    }

    @Test
    @Requires(HostFeature.SHARED_UDP_PORTS)
    void portIsFoundClosedAfterItsLinkWasLost() {
        try (TransportTestNode a = TransportTestNode.startImpatient("a");
                TransportTestNode b = TransportTestNode.start("b")) {
            Probe probe;
            try (UdpRelay relay = new UdpRelay(b.address(), (toServer, number, datagram) -> false)) {
                Link link = a.link(b, relay.address());
                a.run(() -> link.watch(true));
                relay.cut();
                await().atMost(AWAIT_TIMEOUT).until(() -> a.ends.contains(LOST));
                probe = a.onLoop(() -> Objects.requireNonNull(link.openProbe()));
            }

            await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
                a.run(probe::send);
                assertThat(a.onLoop(probe::isRefused)).isTrue();
            });
        }
    }

    @Test
    void watchedIdleLinkStaysUpAndAnUnwatchedOneOutlivesASilence() {
        try (TransportTestNode a = TransportTestNode.named("a")
                        .idleTimeout(Duration.ofSeconds(2))
                        .start();
                TransportTestNode b = TransportTestNode.named("b")
                        .idleTimeout(Duration.ofSeconds(2))
                        .start()) {
            Link watched = a.link(b);
            Link unwatched = a.link(b);
            a.run(() -> watched.watch(true));
            long receivedBytes = b.onLoop(() -> b.links.get(0).statistics().bytesReceived());
            // Ten keep-alives of a watched link pass; nothing ends.
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> b.onLoop(() -> b.links.get(0).statistics().bytesReceived()) > receivedBytes + 10 * 30);
            assertThat(a.ends).isEmpty();
            assertThat(b.ends).isEmpty();
            a.send(unwatched, Protocols.MEMBERSHIP, new byte[1]);
            await().until(() -> b.frames.size() == 1);
        }
    }

    @Test
    void linkWhoseWatchEndedIsNotLost() {
        try (TransportTestNode a = TransportTestNode.named("a")
                        .idleTimeout(Duration.ofMillis(200))
                        .start();
                TransportTestNode b = TransportTestNode.start("b");
                UdpRelay relay = new UdpRelay(b.address(), (toServer, number, datagram) -> false)) {
            Link watched = a.link(b, relay.address());
            Link other = a.link(b, relay.address());
            a.run(() -> {
                watched.watch(true);
                other.watch(true);
                other.watch(false);
            });
            relay.cut();
            await().atMost(AWAIT_TIMEOUT).until(() -> a.ends.size() == 1);
            assertThat(a.ends).containsExactly(LOST);
            assertThat(a.transport.statistics().links()).isEqualTo(1);
        }
    }

    @Test
    void pausedLoopDoesNotDeclareItsPeerLost() throws InterruptedException {
        try (TransportTestNode a = TransportTestNode.named("a")
                        .idleTimeout(Duration.ofSeconds(2))
                        .start();
                TransportTestNode b = TransportTestNode.start("b")) {
            Link link = a.link(b);
            a.run(() -> link.watch(true));
            CountDownLatch never = new CountDownLatch(1);
            CountDownLatch resumed = new CountDownLatch(1);
            a.transport.loop().execute(() -> {
                try {
                    // Stands for a SIGSTOP or a long collection: three times the idle timeout.
                    resumed.countDown();
                    assertThat(never.await(6, TimeUnit.SECONDS)).isFalse();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            resumed.await();
            long before = a.onLoop(() -> link.statistics().bytesReceived());
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> a.onLoop(() -> link.statistics().bytesReceived()) > before + 8 * 25);
            assertThat(a.ends).isEmpty();
            assertThat(b.ends).isEmpty();
        }
    }

    @Test
    void racingDialOutrunsAConnectionThatDoesNotGetThrough() {
        try (TransportTestNode a = TransportTestNode.start("a");
                TransportTestNode b = TransportTestNode.start("b");
                UdpRelay relay = new UdpRelay(b.address(), new FirstConnection())) {
            a.dial(relay.address(), true, AWAIT_TIMEOUT.toMillis());
            await().atMost(AWAIT_TIMEOUT).until(() -> a.links.size() == 1 || a.dialFailures.size() == 1);
            assertThat(a.dialFailures).isEmpty();
            await().until(() -> b.links.size() == 1);
            await().until(() -> a.transport.statistics().pendingHandshakes() == 0
                    && b.transport.statistics().pendingHandshakes() == 0);
            assertThat(a.links).hasSize(1);
            assertThat(b.links).hasSize(1);
            assertThat(a.authenticator.reports).hasSize(1);
            assertThat(b.authenticator.reports)
                    .filteredOn(report -> report.failure() != null)
                    .isEmpty();
        }
    }

    /** Loses what the first connection sends to the server, however often it sends it. */
    private static final class FirstConnection implements UdpRelay.Loss {

        /** RFC 9000, section 17.2: where a long header states how many bytes of connection ID follow. */
        private static final int ID_LENGTH = 5;

        private @Nullable ByteBuffer first;

        @Override
        public boolean drops(boolean toServer, int number, byte[] datagram) {
            boolean longHeader = datagram[0] < 0;
            if (!toServer || !longHeader) {
                return false;
            }
            ByteBuffer id = ByteBuffer.wrap(datagram, ID_LENGTH + 1, datagram[ID_LENGTH]);
            if (first == null) {
                first = id;
            }
            return id.equals(first);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13})
    void handshakeSurvivesTheLossOfAnyOnePacket(int lost) {
        try (TransportTestNode a = TransportTestNode.start("a");
                TransportTestNode b = TransportTestNode.start("b");
                UdpRelay relay = new UdpRelay(b.address(), (toServer, number, datagram) -> number == lost)) {
            Link link = a.link(b, relay.address());
            a.send(link, Protocols.MEMBERSHIP, new byte[] {1});
            b.send(b.lastLink(), Protocols.MEMBERSHIP, new byte[] {2});
            await().atMost(AWAIT_TIMEOUT).until(() -> a.frames.size() == 1 && b.frames.size() == 1);
            assertThat(a.dialFailures).isEmpty();
        }
    }

    /** Without them, a packet whose loss the codec detects while it sends would never be retransmitted. */
    @Test
    void bothEndsSendKeepAlivesWhileTheyWaitInAnAuthentication() {
        CompletableFuture<RawConnection> accepted = new CompletableFuture<>();
        try (TransportTestNode node = TransportTestNode.start("node");
                RawPeer silent = new RawPeer(TestCertificate.fresh())) {
            RawConnection dialled = silent.dial(node.address());
            node.dial(silent.listen(accepted::complete));

            await().until(dialled::hasReceivedDatagram);
            await().until(() -> accepted.isDone() && accepted.join().hasReceivedDatagram());
            assertThat(node.authenticator.reports).isEmpty();
        }
    }

    @Test
    void framesArriveInOrderOverALossyPath() {
        try (TransportTestNode a = TransportTestNode.start("a");
                TransportTestNode b = TransportTestNode.start("b");
                UdpRelay relay = new UdpRelay(b.address(), (toServer, number, datagram) -> number % 9 == 8)) {
            Link link = a.link(b, relay.address());
            int count = 300;
            a.run(() -> {
                for (int i = 0; i < count; i++) {
                    link.send(new Frame(
                            Protocols.MEMBERSHIP,
                            ByteBuffer.allocate(1_000).putInt(i).rewind()));
                }
            });
            await().atMost(AWAIT_TIMEOUT).until(() -> b.frames.size() == count);
            for (int i = 0; i < count; i++) {
                assertThat(ByteBuffer.wrap(b.payloads().get(i)).getInt()).isEqualTo(i);
            }
        }
    }

    @Test
    void lostGoodbyeStillClosesBothEnds() {
        try (TransportTestNode a = TransportTestNode.start("a");
                TransportTestNode b = TransportTestNode.startImpatient("b");
                UdpRelay relay = new UdpRelay(b.address(), (toServer, number, datagram) -> false)) {
            Link link = a.link(b, relay.address());
            Link theirs = b.lastLink();
            b.run(() -> theirs.watch(true));
            relay.cut();
            a.run(() -> link.close(CloseReason.SHUTDOWN));
            await().atMost(AWAIT_TIMEOUT).until(() -> a.ends.size() == 1 && b.ends.size() == 1);
            assertThat(a.ends).containsExactly(new LinkEnd(LinkEnd.By.US, CloseReason.SHUTDOWN));
            assertThat(b.ends).containsExactly(LOST);
        }
    }

    @Test
    @Requires(HostFeature.PROC_FILE_SYSTEM)
    void cancelledDialsLeaveNothingOpen() throws SocketException {
        try (TransportTestNode a = TransportTestNode.start("a");
                DatagramSocket unresponsive = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            PeerAddress address = new PeerAddress("127.0.0.1", unresponsive.getLocalPort());
            dialAndFail(a, address, 10);
            int before = FileDescriptors.count();
            dialAndFail(a, address, 200);
            assertThat(a.dialFailures)
                    .hasSize(210)
                    .allSatisfy(failure -> assertThat(failure.kind()).isEqualTo(DialFailure.Kind.UNREACHABLE));
            assertThat(FileDescriptors.count()).isLessThanOrEqualTo(before + 2);
            assertThat(a.transport.statistics().dials()).isZero();
            await().until(() -> a.transport.statistics().pendingHandshakes() == 0);
        }
    }

    private static void dialAndFail(TransportTestNode node, PeerAddress address, int count) {
        int wanted = node.dialFailures.size() + count;
        for (int i = 0; i < count; i++) {
            node.dial(address, true, 200);
        }
        await().atMost(AWAIT_TIMEOUT).until(() -> node.dialFailures.size() == wanted);
    }
}
