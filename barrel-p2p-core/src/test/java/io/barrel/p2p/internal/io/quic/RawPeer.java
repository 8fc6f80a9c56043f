package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.wire.PeerAddress;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.incubator.codec.quic.QuicChannel;
import io.netty.incubator.codec.quic.QuicChannelBootstrap;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A bare QUIC endpoint: it speaks the transport's TLS and ALPN and leaves the rest to the test. */
@SuppressWarnings("FutureReturnValueIgnored")
final class RawPeer implements AutoCloseable {

    private static final Duration IDLE = Duration.ofSeconds(20);

    private final EventLoopGroup group = loop();
    private final TlsContexts tls;

    /** An endpoint that presents that certificate. */
    RawPeer(TestCertificate certificates) {
        tls = new TlsContexts(certificates.key(), certificates.certificate());
    }

    /** Dials from a port of its own; what is sent waits until the connection is up. */
    RawConnection dial(PeerAddress to) {
        return dial(to, UnaryOperator.identity());
    }

    /** As above, with further options. */
    RawConnection dial(PeerAddress to, UnaryOperator<QuicChannelBootstrap> options) {
        RawConnection connection = new RawConnection(group.next());
        Bootstrap udp = udp(QuicCodecFactory.client(tls, new PathMtu(PathMtu.UNPROBED), IDLE));
        udp.bind(InetAddress.getLoopbackAddress(), 0).addListener((ChannelFutureListener)
                bound -> options.apply(QuicChannel.newBootstrap(bound.channel()))
                        .handler(connection)
                        .remoteAddress(new InetSocketAddress(to.host(), to.port()))
                        .connect());
        return connection;
    }

    /** Accepts connections; each is handed over before its TLS handshake is done. */
    PeerAddress listen(Consumer<RawConnection> accepted) {
        RetryTokens tokens = new RetryTokens(1_000, 1_000, () -> 0, System::nanoTime, () -> {});
        ChannelHandler codec = QuicCodecFactory.server(
                tls, new PathMtu(PathMtu.UNPROBED), IDLE, tokens, new ChannelInitializer<QuicChannel>() {
                    @Override
                    protected void initChannel(QuicChannel channel) {
                        RawConnection connection = new RawConnection(channel.eventLoop());
                        channel.pipeline().addLast(connection);
                        accepted.accept(connection);
                    }
                });
        Channel channel = udp(codec)
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel();
        return new PeerAddress("127.0.0.1", ((InetSocketAddress) channel.localAddress()).getPort());
    }

    /** Receives datagrams of any size, so that lost path MTU probes do not occupy the congestion window of a node. */
    @SuppressWarnings("deprecation") // as in UdpSocket
    private Bootstrap udp(ChannelHandler codec) {
        return new Bootstrap()
                .group(group)
                .channel(NioDatagramChannel.class)
                .option(ChannelOption.RCVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(65_535))
                .handler(codec);
    }

    @SuppressWarnings("deprecation") // as in UdpSocket
    private static EventLoopGroup loop() {
        return new NioEventLoopGroup(1);
    }

    @Override
    public void close() {
        assertThat(group.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(AWAIT_TIMEOUT.toMillis()))
                .as("the event loop has ended")
                .isTrue();
    }
}
