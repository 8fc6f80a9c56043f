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
                UdpRelay relay = new UdpRelay(b.address(), new UdpRelay.Loss() {
                    @Override
                    public boolean drops(boolean toServer, int number) {
                        return false;
                    }

                    @Override
                    public boolean drops(boolean toServer, int number, byte[] datagram) {
                        PeerAddress to = copied.get();
                        if (to != null) {
                            sent.addAndGet(send(observer, datagram, to));
                        }
                        return false;
                    }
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

    /** After it has proved its first address: the server takes its token from there only. */
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 6, 8})
    @Tag("long")
    @Tag("extended")
    void peerMayMoveWhileItIsAuthenticated(int packet) {
        CompletableFuture<UdpRelay> relay = new CompletableFuture<>();
        try (TransportTestNode a = TransportTestNode.start("a");
                TransportTestNode b =
                        TransportTestNode.named("b").pending(256, 0).start();
                UdpRelay nat = new UdpRelay(b.address(), (toServer, number) -> {
                    if (number == packet) {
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
