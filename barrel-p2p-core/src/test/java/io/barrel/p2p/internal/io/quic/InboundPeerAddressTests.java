package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.wire.PeerAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InboundPeerAddressTests {

    /** Who repeats the packets of a peer faster than they arrive does not get what is meant for it. */
    @Test
    @Tag("long")
    void copiesFromElsewhereDoNotMoveAPeer() throws IOException {
        AtomicReference<PeerAddress> copied = new AtomicReference<>();
        AtomicLong sent = new AtomicLong();
        try (DatagramChannel observer =
                        DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                TransportTestNode a = TransportTestNode.start("a");
                TransportTestNode b = TransportTestNode.start("b");
                UdpRelay relay = new UdpRelay(b.address(), (toServer, number, datagram) -> {
                    PeerAddress to = copied.get();
                    if (toServer && to != null) {
                        sent.addAndGet(send(observer, datagram, to));
                    }
                    return false;
                })) {
            observer.configureBlocking(false);
            Link link = a.link(b, relay.address());
            Link theirs = b.lastLink();
            PeerAddress before = seen(b, theirs);

            copied.set(b.address());
            a.send(link, Protocols.MEMBERSHIP, new byte[10_000]);
            await().atMost(AWAIT_TIMEOUT).until(() -> b.frames.size() == 1);
            b.send(theirs, Protocols.MEMBERSHIP, new byte[1_000]);
            await().atMost(AWAIT_TIMEOUT).until(() -> a.frames.size() == 1);

            assertThat(seen(b, theirs)).isEqualTo(before);
            assertThat(received(observer)).isPositive().isLessThanOrEqualTo(3 * sent.get());

            // A probe is acknowledged at its source, in a packet that is smaller than any challenge.
            a.onLoop(() -> {
                ((QuicLink) link).keepAlive().probe(0);
                return true;
            });
            ByteBuffer packet = ByteBuffer.allocate(65_536);
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> observer.receive(packet.clear()) != null && packet.position() < 96);
            assertThat(seen(b, theirs)).isEqualTo(before);
        }
    }

    @Test
    void connectionDoesNotReplaceAnotherWhoseIdBeginsLikeItsOwn() {
        ConnectionDemux demux = new ConnectionDemux();
        InetSocketAddress peer = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        byte[] id = demux.newConnectionId(peer);
        byte[] other = id.clone();
        other[other.length - 1]++;

        assertThat(demux.add(other, peer)).isFalse();

        demux.retire(id);
        assertThat(demux.add(other, peer)).isTrue();
    }

    private static PeerAddress seen(TransportTestNode node, Link link) {
        return node.onLoop(link::path).flatMap(path -> path.address()).orElseThrow();
    }

    private static int send(DatagramChannel from, byte[] datagram, PeerAddress to) {
        try {
            return from.send(ByteBuffer.wrap(datagram), new InetSocketAddress(to.host(), to.port()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long received(DatagramChannel socket) throws IOException {
        ByteBuffer packet = ByteBuffer.allocate(65_536);
        long bytes = 0;
        while (socket.receive(packet) != null) {
            bytes += packet.position();
            packet.clear();
        }
        return bytes;
    }

    /**
     * After it has proved its first address: the server takes its token from there only. So packets count from the
     * server's first that is no Retry. The maintained codec gets two Retry packets, as its ClientHello takes two.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3, 5})
    @Tag("long")
    @Tag("extended")
    void peerMayMoveWhileItIsAuthenticated(int packet) {
        CompletableFuture<UdpRelay> relay = new CompletableFuture<>();
        AtomicInteger counted = new AtomicInteger();
        try (TransportTestNode a = TransportTestNode.start("a");
                TransportTestNode b =
                        TransportTestNode.named("b").pending(256, 0).start();
                UdpRelay nat = new UdpRelay(b.address(), (toServer, number, datagram) -> {
                    boolean isRetry = (datagram[0] & 0xf0) == 0xf0;
                    boolean counts = counted.get() > 0 || (!toServer && !isRetry);
                    if (counts && counted.getAndIncrement() == packet) {
                        relay.join().rebind();
                    }
                    return false;
                })) {
            relay.complete(nat);
            Link link = a.link(b, nat.address());
            a.send(link, Protocols.MEMBERSHIP, new byte[10_000]);
            b.send(b.lastLink(), Protocols.MEMBERSHIP, new byte[100_000]);
            await().atMost(AWAIT_TIMEOUT).until(() -> a.frames.size() == 1 && b.frames.size() == 1);
            assertThat(a.ends).isEmpty();
        }
    }
}
