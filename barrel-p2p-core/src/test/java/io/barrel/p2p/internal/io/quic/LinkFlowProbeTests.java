package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.Requires;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.socket.DatagramPacket;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Requires(HostFeature.SHARED_UDP_PORTS)
class LinkFlowProbeTests {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final AtomicInteger received = new AtomicInteger();

    @ParameterizedTest
    @CsvSource({"EPOLL, 0.0.0.0", "EPOLL, 127.0.0.1", "JDK, 0.0.0.0", "JDK, 127.0.0.1"})
    void probeUsesThePortOfTheNodeAndIsRefusedOnlyByItsOwnPeer(SocketKind kind, String address) throws Exception {
        assumeTrue(kind == SocketKind.JDK || Epoll.isAvailable());
        UdpSocket udp = UdpSocket.bind(AddressSocketsTests.config(address), kind);
        InetSocketAddress node = new InetSocketAddress(LOOPBACK, udp.address().getPort());
        try (DatagramChannel running = peer();
                DatagramChannel stranger = DatagramChannel.open()) {
            AddressSockets sockets = read(udp);
            LinkFlowProbe ofRunning = probe(udp, sockets, running);
            LinkFlowProbe ofKilled;
            try (DatagramChannel killed = peer()) {
                ofKilled = probe(udp, sockets, killed);
            }

            udp.group().execute(ofRunning::send);
            udp.group().execute(ofKilled::send);
            assertThat(running.receive(ByteBuffer.allocate(1))).isEqualTo(node);
            running.send(ByteBuffer.allocate(1), node);

            await().until(() -> received.get() == 1 && onLoop(udp, ofKilled::isRefused));
            assertThat(onLoop(udp, ofRunning::isRefused)).isFalse();
            stranger.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            assertThatExceptionOfType(BindException.class).isThrownBy(() -> stranger.bind(node));
        } finally {
            udp.close();
        }
    }

    private AddressSockets read(UdpSocket udp) throws Exception {
        AddressSockets sockets =
                new AddressSockets(udp, true, () -> CompletableFuture.completedFuture(Set.of(LOOPBACK)));
        sockets.scan().toCompletableFuture().get();
        udp.group()
                .execute(() -> sockets.read(socket -> {
                    socket.pipeline().addLast(new SimpleChannelInboundHandler<DatagramPacket>() {
                        @Override
                        protected void channelRead0(ChannelHandlerContext ctx, DatagramPacket packet) {
                            received.incrementAndGet();
                        }
                    });
                    socket.config().setAutoRead(true);
                }));
        return sockets;
    }

    private static DatagramChannel peer() throws Exception {
        return DatagramChannel.open().bind(new InetSocketAddress(LOOPBACK, 0));
    }

    private static LinkFlowProbe probe(UdpSocket udp, AddressSockets sockets, DatagramChannel peer) throws Exception {
        return onLoop(
                udp,
                () -> Objects.requireNonNull(LinkFlowProbe.open(sockets, (InetSocketAddress) peer.getLocalAddress())));
    }

    private static <T> T onLoop(UdpSocket udp, Callable<T> task) throws Exception {
        return udp.group().submit(task).get();
    }
}
