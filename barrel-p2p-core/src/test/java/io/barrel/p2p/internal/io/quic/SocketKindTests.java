package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SocketKindTests {

    private static final byte[] CONTENT = {1, 2, 3};

    @ParameterizedTest
    @EnumSource
    void packetsPassBetweenSockets(SocketKind kind) {
        assumeTrue(kind == SocketKind.JDK || Epoll.isAvailable());
        EventLoopGroup loop = kind.loop(Thread::new);
        try {
            CompletableFuture<DatagramPacket> received = new CompletableFuture<>();
            DatagramChannel from = open(kind, loop, received);
            DatagramChannel to = open(kind, loop, received);

            from.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(CONTENT), to.localAddress()))
                    .syncUninterruptibly();

            assertThat(received).succeedsWithin(AWAIT_TIMEOUT).satisfies(packet -> {
                assertThat(packet.content()).isEqualTo(Unpooled.wrappedBuffer(CONTENT));
                assertThat(packet.sender()).isEqualTo(from.localAddress());
            });
        } finally {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    private static DatagramChannel open(
            SocketKind kind, EventLoopGroup loop, CompletableFuture<DatagramPacket> received) {
        DatagramChannel socket = kind.open();
        socket.pipeline().addLast(new SimpleChannelInboundHandler<DatagramPacket>() {
            @Override
            protected void channelRead0(ChannelHandlerContext ctx, DatagramPacket packet) {
                received.complete(packet.retain());
            }
        });
        loop.register(socket).syncUninterruptibly();
        boolean forbids = kind == SocketKind.EPOLL || Runtime.version().feature() >= 19;
        assertThat(kind.setDontFragment(socket)).isEqualTo(forbids);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).syncUninterruptibly();
        return socket;
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void libraryForLinuxIsThere() {
        assertThat(SocketKind.best()).isEqualTo(SocketKind.EPOLL);
    }
}
