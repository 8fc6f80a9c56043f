package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.transport.LinkConfig;
import io.barrel.p2p.transport.PathConfig;
import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.Requires;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DatagramPacket;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Linux has all of 127.0.0.0/8, so that addresses can come and go without touching an interface. */
@Requires(HostFeature.SHARED_UDP_PORTS)
class AddressSocketsTests {

    private static final int FEW_MILLIS = 50;

    private volatile Set<InetAddress> host = Set.of(loopback(1));

    @AutoClose
    private UdpSocket udp = bind("0.0.0.0");

    private volatile InetSocketAddress lastSender = udp.address();
    private AddressSockets sockets = new AddressSockets(udp, true, () -> CompletableFuture.completedFuture(host));

    @Test
    void addressThatComesLaterAnswersAsSoonAsItIsDialled() throws IOException {
        read();
        try (DatagramSocket peer = new DatagramSocket()) {
            peer.connect(loopback(77), udp.address().getPort());
            peer.setSoTimeout(FEW_MILLIS);
            assertThat(isAnswered(peer)).isFalse();

            host = Set.of(loopback(1), loopback(77));
            await().until(() -> isAnswered(peer));
        }
        assertThat(scan()).isEqualTo(3);
    }

    @Test
    void firstSocketIsReachedAlthoughLoopbackHasASocketOfItsOwn() throws IOException {
        read();
        try (DatagramSocket peer = new DatagramSocket()) {
            peer.setSoTimeout(FEW_MILLIS);
            InetSocketAddress first = onLoop(() -> sockets.addressOf(sockets.primary()));
            peer.send(new java.net.DatagramPacket(new byte[1], 1, first));
            await().until(() -> lastSender.getPort() == peer.getLocalPort());
        }

        assertThat(onLoop(() -> sockets.receiverOf(lastSender))).isSameAs(sockets.primary());
    }

    @Test
    void peerIsAnsweredFromElsewhereWhenTheAddressItDialledIsGone() throws IOException {
        host = Set.of(loopback(1), loopback(77));
        read();
        try (DatagramSocket peer = new DatagramSocket()) {
            peer.connect(loopback(77), udp.address().getPort());
            peer.setSoTimeout(FEW_MILLIS);
            await().until(() -> isAnswered(peer));
        }
        Channel beside = onLoop(() -> sockets.socketFor(lastSender));
        assertThat(beside).isNotSameAs(sockets.primary());
        InetSocketAddress equal = new InetSocketAddress(lastSender.getAddress(), lastSender.getPort());
        assertThat(onLoop(() -> sockets.socketFor(equal))).isSameAs(beside);

        host = Set.of(loopback(1));
        scan();
        assertThat(onLoop(() -> sockets.socketFor(lastSender))).isSameAs(sockets.primary());
    }

    @Test
    void connectionThatStaysLeavesFromTheAddressOfItsFirstAnswer() throws IOException {
        sockets = new AddressSockets(udp, false, () -> CompletableFuture.completedFuture(host));
        host = Set.of(loopback(1), loopback(77));
        read();
        try (DatagramSocket peer = new DatagramSocket(0, loopback(1))) {
            InetSocketAddress at = new InetSocketAddress(loopback(1), peer.getLocalPort());
            InetSocketAddress dialled = onLoop(() -> sockets.dialled(at));
            assertThat(onLoop(() -> sockets.socketFor(dialled))).isSameAs(sockets.primary());
            answer(peer, 77);
            Channel there = onLoop(() -> sockets.socketFor(dialled));
            assertThat(address(there)).isEqualTo(loopback(77));

            answer(peer, 1);

            assertThat(onLoop(() -> sockets.socketFor(dialled))).isSameAs(there);
            assertThat(address(onLoop(() -> sockets.openFor(dialled, socket -> {}))))
                    .as("a port of its own")
                    .isEqualTo(loopback(77));
            assertThat(onLoop(() -> sockets.hasLostLocalAddress(dialled))).isFalse();
            host = Set.of(loopback(1));
            scan();
            assertThat(onLoop(() -> sockets.hasLostLocalAddress(dialled))).isTrue();
            InetSocketAddress again = onLoop(() -> sockets.dialled(at));
            assertThat(onLoop(() -> sockets.socketFor(again))).isSameAs(sockets.primary());
            assertThat(onLoop(() -> sockets.hasLostLocalAddress(again))).isFalse();
        }
    }

    private void answer(DatagramSocket peer, int last) throws IOException {
        peer.connect(loopback(last), udp.address().getPort());
        peer.setSoTimeout(FEW_MILLIS);
        await().until(() -> isAnswered(peer));
        peer.disconnect();
    }

    private static InetAddress address(Channel socket) {
        return ((InetSocketAddress) socket.localAddress()).getAddress();
    }

    @Test
    void socketsAreBounded() {
        host = IntStream.rangeClosed(1, 200)
                .mapToObj(AddressSocketsTests::loopback)
                .collect(Collectors.toSet());
        assertThat(scan()).isEqualTo(1 + AddressSockets.MAX_SOCKETS);
    }

    @Test
    void nodeBoundToOneAddressHasOneSocket() {
        udp.close();
        udp = bind("127.0.0.1");
        sockets = new AddressSockets(udp, true, () -> CompletableFuture.completedFuture(host));
        assertThat(scan()).isEqualTo(1);
    }

    @Test
    void portOfOneConnectionTakesOnlyWhatItsPeerSends() throws IOException {
        read();
        List<Channel> arrivals = new CopyOnWriteArrayList<>();
        try (DatagramSocket peer = new DatagramSocket(0, loopback(1));
                DatagramSocket stranger = new DatagramSocket(0, loopback(1))) {
            InetSocketAddress dialled =
                    onLoop(() -> sockets.dialled(new InetSocketAddress(loopback(1), peer.getLocalPort())));
            Channel own = onLoop(() -> sockets.openFor(dialled, arrivals::add));
            int port = ((InetSocketAddress) own.localAddress()).getPort();
            assertThat(port).isNotEqualTo(udp.address().getPort());
            for (DatagramSocket sender : List.of(stranger, peer)) {
                sender.send(new java.net.DatagramPacket(new byte[] {1}, 1, loopback(1), port));
            }

            await().until(() -> !arrivals.isEmpty());
            assertThat(arrivals).containsExactly(own);
            assertThat(lastSender.getPort()).isEqualTo(peer.getLocalPort());
        }
    }

    @Test
    void connectionLeavesFromItsPortUntilThatIsReleased() {
        read();
        InetSocketAddress dialled = onLoop(() -> sockets.dialled(new InetSocketAddress(loopback(1), 9)));
        InetSocketAddress other = onLoop(() -> sockets.dialled(new InetSocketAddress(loopback(1), 9)));
        Channel own = onLoop(() -> sockets.openFor(dialled, socket -> {}));
        assertThat(onLoop(() -> sockets.redirect(dialled, own))).isSameAs(sockets.primary());

        assertThat(onLoop(() -> sockets.socketFor(dialled))).isSameAs(own);
        assertThat(onLoop(() -> sockets.socketFor(other))).isSameAs(sockets.primary());

        onLoop(() -> {
            sockets.release(own);
            sockets.release(sockets.primary());
            return true;
        });
        assertThat(own.isOpen()).isFalse();
        assertThat(onLoop(() -> sockets.socketFor(dialled))).isSameAs(sockets.primary());
        assertThat(sockets.primary().isOpen()).isTrue();
    }

    @Test
    void portsOfConnectionsAreBounded() {
        read();
        InetSocketAddress dialled = onLoop(() -> sockets.dialled(new InetSocketAddress(loopback(1), 9)));
        for (int i = 0; i < AddressSockets.MAX_MIGRATED; i++) {
            onLoop(() -> sockets.openFor(dialled, socket -> {}));
        }

        assertThatThrownBy(() -> onLoop(() -> sockets.openFor(dialled, socket -> {})))
                .isInstanceOf(IOException.class)
                .hasMessage("256 links have a port of their own, and no more may");
    }

    private int scan() {
        return sockets.scan().toCompletableFuture().join();
    }

    private void read() {
        scan();
        onLoop(() -> {
            sockets.read(this::echo);
            return true;
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // what is lost is asked for again
    private void echo(Channel socket) {
        socket.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object message) {
                DatagramPacket packet = sockets.received(socket, (DatagramPacket) message);
                lastSender = packet.sender();
                sockets.socketFor(lastSender).writeAndFlush(new DatagramPacket(packet.content(), lastSender));
            }
        });
        socket.config().setAutoRead(true);
    }

    /** The socket is connected: an answer from another address does not reach it. */
    private static boolean isAnswered(DatagramSocket peer) throws IOException {
        peer.send(new java.net.DatagramPacket(new byte[] {1}, 1));
        try {
            peer.receive(new java.net.DatagramPacket(new byte[1], 1));
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }

    private <T> T onLoop(Callable<T> task) {
        return udp.channel().eventLoop().submit(task).syncUninterruptibly().getNow();
    }

    private static InetAddress loopback(int last) {
        try {
            return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static UdpSocket bind(String address) {
        return UdpSocket.bind(config(address));
    }

    static TransportConfig config(String address) {
        TestCertificate certificates = TestCertificate.fresh();
        return new TransportConfig(
                address,
                0,
                certificates.key(),
                certificates.certificate(),
                LinkConfig.DEFAULT,
                Duration.ofSeconds(1),
                1,
                1,
                PathConfig.DEFAULT,
                null,
                error -> {
                    throw new AssertionError(error);
                });
    }
}
