package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.concurrent.JoinableThreads;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.io.link.TransportListener;
import io.barrel.p2p.internal.io.link.TransportProvider;
import io.barrel.p2p.internal.protocol.handshake.Authenticator;
import io.barrel.p2p.transport.TransportStatistics;
import io.barrel.p2p.wire.PeerAddress;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.incubator.codec.quic.QuicChannel;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transport over QUIC (RFC 9000): one UDP port and one event loop for every link, dialled or accepted.
 *
 * <p>Its connections are confined to the loop. Any thread may read the statistics. Other threads than the loop change
 * the certificate and close it; an atomic flag lets only the first call begin the close.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails shows in the events of its channel
final class QuicTransport implements TransportProvider.Bound {

    private final String codec = CodecVersion.current().toString();
    private final PeerAddress boundAddress;
    private final EventLoopGroup group;
    private final JoinableThreads loopThread;
    private final HostResolver resolver;
    private final EventLoop eventLoop;
    private final NettyLoop loop;
    private final AddressSockets sockets;
    private final SharedSocket socket;
    private final ConnectionRegistry connections;
    private final Dialler dialler;
    private final TlsContexts tls;
    private final RelayedPaths relayed;
    private final AtomicBoolean closing = new AtomicBoolean();
    private boolean finishing;

    private QuicTransport(TransportConfig config, UdpSocket udp, HostResolver.NameService names) {
        group = udp.group();
        loopThread = udp.thread();
        eventLoop = udp.channel().eventLoop();
        loop = new NettyLoop(eventLoop, config.failed());
        boundAddress = new PeerAddress(config.bindAddress(), udp.address().getPort());
        resolver = new HostResolver(UdpSocket.threadName(udp.address()) + "-resolver", names);
        sockets = new AddressSockets(udp, config.path().autoMigrate(), resolver::ofThisHost);
        socket = new SharedSocket(sockets, loop);
        relayed = new RelayedPaths(eventLoop, this::relay, socket::inject);
        socket.divert(packet -> relayed.tryRelay(packet) || sockets.hasLostLocalAddress(packet.recipient()));
        tls = new TlsContexts(config.privateKey(), config.certificate());
        ConnectionDemux demux = new ConnectionDemux();
        connections = new ConnectionRegistry(
                config, tls, eventLoop, loop, relayed::route, demux, sockets, socket.afterRead());
        demux.dropIf(new HandshakeShedder(connections)::drops);
        dialler = new Dialler(connections, socket, relayed::address, resolver);
        Duration idle = config.link().channelIdleTimeout();
        RetryTokens tokens = new RetryTokens(
                config.retryAbove(),
                config.maxPendingHandshakes(),
                connections::pendingInboundCount,
                System::nanoTime,
                connections::handshakeShed);
        // Outbound events travel from the tail: a connect reaches the client codec first.
        socket.pipeline()
                .addLast(demux)
                .addLast(SERVER_CODEC, QuicCodecFactory.server(tls, udp.size(), idle, tokens, new InboundInitializer()))
                .addLast(QuicCodecFactory.client(tls, udp.size(), idle))
                .addLast(new LinkageGuard.Tail());
    }

    private static final String SERVER_CODEC = "server";

    /** How long the loop may take beyond the grace of its links, in milliseconds. */
    private static final long FINAL_GRACE_MILLIS = 1_000;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.QuicTransport");

    /**
     * Binds the socket.
     *
     * @throws NodeStartException if the address cannot be bound, or this platform has no native QUIC library; nothing
     *     stays open
     */
    static QuicTransport bind(TransportConfig config) {
        return bind(config, InetAddress::getAllByName);
    }

    /** As {@link #bind(TransportConfig)}, with another name service. */
    static QuicTransport bind(TransportConfig config, HostResolver.NameService names) {
        return SetupThread.call(() -> setUp(config, names));
    }

    private static QuicTransport setUp(TransportConfig config, HostResolver.NameService names) {
        NativeLibrary.require();
        AllocatorFinalizer.preload();
        UdpSocket udp = UdpSocket.bind(config);
        try {
            QuicTransport transport = new QuicTransport(config, udp, names);
            transport.register();
            return transport;
        } catch (RuntimeException | Error e) {
            udp.close();
            throw e;
        }
    }

    private void register() {
        eventLoop.register(socket).syncUninterruptibly();
        eventLoop
                .submit(() -> connections.demux().serverCodec(socket.pipeline().context(SERVER_CODEC)))
                .syncUninterruptibly();
        sockets.scan().toCompletableFuture().join();
    }

    @Override
    public void open(Authenticator authenticator, TransportListener listener) {
        loop.execute(() -> {
            connections.open(authenticator, listener);
            socket.start();
            // Not its terminationFuture, whose listeners would start the thread of Netty's GlobalEventExecutor.
            ((SingleThreadEventExecutor) eventLoop).addShutdownHook(() -> onUnexpectedClose("event loop"));
            socket.closeFuture().addListener(closed -> onUnexpectedClose("parent channel"));
            sockets.primary().closeFuture().addListener(closed -> onUnexpectedClose("UDP socket"));
        });
    }

    /** Netty closes a loop or a channel after some errors, and the node would silently stop receiving. */
    private void onUnexpectedClose(String what) {
        if (!closing.get()) {
            loop.fail(new IllegalStateException("Netty has closed the node's " + what));
        }
    }

    @Override
    public PeerAddress boundAddress() {
        return boundAddress;
    }

    @Override
    public Optional<String> quicCodec() {
        return Optional.of(codec);
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public void dial(DialRequest request) {
        if (!eventLoop.inEventLoop()) {
            throw new IllegalStateException("dial is to be called on the transport's loop");
        }
        dialler.dial(request);
    }

    @Override
    public void certificate(PrivateKey key, X509Certificate certificate) {
        tls.use(key, certificate);
    }

    private void relay(Route route, ByteBuffer packet) {
        connections.listener().relay(route, packet);
    }

    @Override
    public void receive(Route route, ByteBuffer packet) {
        relayed.receive(route, packet, socket.boundAddress());
    }

    @Override
    public TransportStatistics statistics() {
        return connections.statistics(socket.bytesSent(), socket.bytesReceived(), dialler.count(), loop.cpuNanos());
    }

    @Override
    public void close(CloseReason reason, long graceMillis) {
        if (eventLoop.inEventLoop()) {
            throw new IllegalStateException("close would wait for the loop it is called on");
        }
        if (closing.compareAndSet(false, true)) {
            Tasks.executeOrDrop(eventLoop, () -> beginClose(reason, graceMillis));
        }
        // A loop on which closing failed would never end.
        if (group.terminationFuture().awaitUninterruptibly(graceMillis + FINAL_GRACE_MILLIS)) {
            loopThread.join(UdpSocket.JOIN_MILLIS);
            tls.close();
        } else {
            group.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
            log.atWarn()
                    .log(
                            "The transport was not closed in time ({} ms), so its UDP port may stay in use until the"
                                    + " process ends",
                            graceMillis + FINAL_GRACE_MILLIS);
        }
        resolver.closeAndJoin();
    }

    private void beginClose(CloseReason reason, long graceMillis) {
        eventLoop.schedule(this::finishClose, graceMillis, TimeUnit.MILLISECONDS);
        dialler.close();
        connections.closeAll(reason, () -> eventLoop.execute(this::finishClose));
    }

    private void finishClose() {
        if (finishing) {
            return;
        }
        finishing = true;
        connections.dropAll(CloseReason.SHUTDOWN);
        // In a later task, after those that report the end of each link to the listener.
        eventLoop.execute(() -> {
            connections.closeReports();
            socket.close();
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        });
    }

    /** Sets up the channels of peers that dialled. */
    @ChannelHandler.Sharable
    private final class InboundInitializer extends ChannelInitializer<QuicChannel> {

        @Override
        protected void initChannel(QuicChannel channel) {
            channel.pipeline().addLast(new QuicConnection(connections, channel, null));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            LinkageGuard.check(cause);
            ctx.close();
        }
    }
}
