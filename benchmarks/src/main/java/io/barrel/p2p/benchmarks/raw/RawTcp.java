package io.barrel.p2p.benchmarks.raw;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLException;

/**
 * The same frames as over raw QUIC, over one TCP connection with TLS. That is BoringSSL's, as QUIC's, if
 * {@code netty-tcnative-boringssl-static} is there, else the JDK's. Nothing is ever closed.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failure completes the connection's future
public final class RawTcp {

    /** As a node and {@link UdpSocket}. */
    private static final boolean EPOLL = Epoll.isAvailable();

    private RawTcp() {}

    /**
     * Listens on any free port of loopback.
     *
     * @param messages as in {@link RawServer}
     * @param requests as in {@link RawServer}
     * @return the port
     */
    public static int listen(Consumer<ByteBuffer> messages, UnaryOperator<ByteBuffer> requests) throws SSLException {
        Certificate certificate = Certificate.fresh();
        SslContext tls = SslContextBuilder.forServer(certificate.key(), certificate.x509())
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .clientAuth(ClientAuth.REQUIRE)
                .build();
        Channel channel = new ServerBootstrap()
                .group(loop())
                .channel(EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel accepted) {
                        accepted.pipeline()
                                .addLast(tls.newHandler(accepted.alloc()), new RawServer.Answering(messages, requests));
                    }
                })
                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .syncUninterruptibly()
                .channel();
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }

    /** Connects to that port of loopback. */
    public static CompletableFuture<RawConnection> connect(int port) throws SSLException {
        Certificate certificate = Certificate.fresh();
        SslContext tls = SslContextBuilder.forClient()
                .keyManager(certificate.key(), certificate.x509())
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .build();
        CompletableFuture<RawConnection> connected = new CompletableFuture<>();
        new Bootstrap()
                .group(loop())
                .channel(EPOLL ? EpollSocketChannel.class : NioSocketChannel.class)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        RawConnection connection = new RawConnection(channel);
                        SslHandler handler = tls.newHandler(channel.alloc());
                        channel.pipeline().addLast(handler, connection.reader());
                        handler.handshakeFuture().addListener(done -> {
                            if (done.isSuccess()) {
                                connected.complete(connection);
                            } else {
                                connected.completeExceptionally(done.cause());
                            }
                        });
                    }
                })
                .connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return connected;
    }

    private static EventLoopGroup loop() {
        return new MultiThreadIoEventLoopGroup(
                1,
                new DefaultThreadFactory("raw", true),
                EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }
}
