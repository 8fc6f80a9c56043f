package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.framing.Limits;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.ClosedPortDetector;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.wire.PeerAddress;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.incubator.codec.quic.QuicChannel;
import io.netty.incubator.codec.quic.QuicConnectionCloseEvent;
import io.netty.incubator.codec.quic.QuicStreamChannel;
import io.netty.incubator.codec.quic.QuicStreamType;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The life cycle of one QUIC connection: connecting, authenticating, linked. Routes new streams to their handlers,
 * and reports its end to exactly one of dial, authentication or link.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails shows in the events of its channel
final class QuicConnection extends ChannelInboundHandlerAdapter {

    static final String AUTH_TAG = "barrel_p2p:auth";
    static final String CONTROL_TAG = "barrel_p2p:control";
    static final String DATA_TAG = "barrel_p2p:data";

    /** The transport error for an application's close during the QUIC handshake (RFC 9000, section 20.1). */
    private static final int APPLICATION_ERROR = 0x0c;

    /** The codec keeps refused streams in memory, and no correct peer opens so many. */
    private static final int MAX_REFUSED_STREAMS = 256;

    /** Ample for the close itself and the two probes of a timeout (RFC 9002, section 6.2.4). */
    private static final int MAX_CLOSING_DATAGRAMS = 16;

    /** Most authentications end before their first keep-alive. Each further one waits twice as long. */
    private static final long FIRST_KEEP_ALIVE_MILLIS = 500;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.QuicConnection");

    private final ConnectionRegistry connections;
    private final InetSocketAddress remote;
    private final QuicChannel channel;
    private final @Nullable Dial dial;
    private final long openedNanos;

    /** The peer that dialled; null if this node did. */
    private final @Nullable InboundPeerAddress peer;

    private @Nullable Authentication authentication;
    private @Nullable QuicLink link;
    private @Nullable Future<?> handshakeTimer;
    private @Nullable Future<?> keepAliveTimer;
    private int preambles;
    private int refusedStreams;
    private @Nullable QuicConnectionCloseEvent peerClose;
    private boolean active;

    /** The close reason to send once the connection is up, if the dial was abandoned before. */
    private CloseReason pendingCloseReason = CloseReason.NONE;

    private boolean ended;

    /**
     * A connection of that channel.
     *
     * @param dial what dialled it; null if the peer did
     */
    QuicConnection(ConnectionRegistry connections, QuicChannel channel, @Nullable Dial dial) {
        this.connections = connections;
        this.channel = channel;
        this.dial = dial;
        // Kept, because the codec forgets it when the connection closes.
        this.remote = (InetSocketAddress) Objects.requireNonNull(channel.remoteSocketAddress());
        this.openedNanos = System.nanoTime();
        this.peer = dial == null ? new InboundPeerAddress(this, remote) : null;
    }

    ConnectionRegistry connections() {
        return connections;
    }

    QuicChannel channel() {
        return channel;
    }

    /** The link over this connection; null before the peer is authenticated. */
    @Nullable
    QuicLink link() {
        return link;
    }

    boolean dialled() {
        return dial != null;
    }

    boolean hasEnded() {
        return ended;
    }

    /** Where the peer was when the connection began. */
    InetSocketAddress remote() {
        return remote;
    }

    PeerAddress remoteAddress() {
        return address(remote);
    }

    /** Where the peer is now. */
    PeerAddress currentAddress() {
        return address(peer == null ? remote : peer.current());
    }

    private static PeerAddress address(InetSocketAddress socket) {
        String host = socket.getAddress().getHostAddress();
        // Netty appends a zone to every IPv6 address; 0 stands for none.
        return new PeerAddress(host.endsWith("%0") ? host.substring(0, host.length() - 2) : host, socket.getPort());
    }

    /**
     * The observed address of the peer, as reported to it: without the IPv6 zone; null if other nodes or a relay of
     * the application are in between.
     */
    @Nullable
    PeerAddress observedAddress() {
        if (route().isPresent() || (dial != null && dial.isRelayed())) {
            return null;
        }
        PeerAddress address = remoteAddress();
        int zone = address.host().indexOf('%');
        String host = zone < 0 ? address.host() : address.host().substring(0, zone);
        return new PeerAddress(host, address.port());
    }

    /**
     * Opens a probe of the port on which the peer listens; null if packets do not go there directly. Another port than
     * the advertised one belongs to a NAT, which may close it while the peer runs.
     */
    ClosedPortDetector.@Nullable Probe openProbe(boolean onLinkFlow) {
        boolean listens =
                dial != null || (link != null && link.session().address().port() == remote.getPort());
        if (!listens || observedAddress() == null) {
            return null;
        }
        if (onLinkFlow) {
            return LinkFlowProbe.open(connections.sockets(), peer == null ? remote : peer.current());
        }
        return PortProbe.open(
                ((InetSocketAddress) connections.sockets().primary().localAddress()).getAddress(), remote);
    }

    /** Its route over other nodes, if it is relayed. */
    Optional<Route> route() {
        return connections.route(remote);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        connections.opened(this);
        // Not channelInactive: a channel that never was active closes without it.
        channel.closeFuture().addListener(LinkageGuard.listener(closed -> onChannelClosed()));
        if (peer != null) {
            connections.demux().accepted(channel, peer);
            startHandshakeTimer();
            if (connections.isClosing()) {
                close(CloseReason.SHUTDOWN, "the transport closes");
            }
        }
    }

    /** The QUIC handshake is done. */
    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        active = true;
        if (ended) {
            // Close only after the codec has sent its pending packets: without them, the peer cannot read the close.
            connections.execute(() -> closeChannel(pendingCloseReason));
            return;
        }
        if (dial == null) {
            authenticate(openedNanos);
        } else {
            dial.onConnected(this);
        }
    }

    /** To be called by the dial that takes this connection. */
    void authenticate() {
        startHandshakeTimer();
        authenticate(System.nanoTime());
    }

    private void authenticate(long startNanos) {
        authentication = new Authentication(this, dial, startNanos);
        keepAliveAfter(FIRST_KEEP_ALIVE_MILLIS);
        authentication.start();
    }

    /**
     * If the codec detects a loss while it sends, it retransmits only with its next packet. A link sends one sooner or
     * later, but both ends of an authentication may be waiting.
     */
    private void keepAliveAfter(long millis) {
        keepAliveTimer = connections.schedule(
                () -> {
                    keepAliveAfter(2 * millis);
                    sendKeepAlive();
                    connections.afterRead().flush();
                },
                millis);
    }

    private void sendKeepAlive() {
        channel.writeAndFlush(new LinkDatagram(LinkDatagram.KEEP_ALIVE, 0, 0).encode(channel.alloc()));
    }

    private void startHandshakeTimer() {
        long millis = connections.config().handshakeTimeout().toMillis();
        handshakeTimer = connections.schedule(() -> onHandshakeTimeout(millis), millis);
    }

    private void onHandshakeTimeout(long elapsed) {
        long extension = DialRequest.extensionMillis(elapsed, connections.listener());
        if (extension > 0) {
            handshakeTimer = connections.schedule(() -> onHandshakeTimeout(elapsed + extension), extension);
        } else if (authentication != null) {
            authentication.onTimeout();
        } else {
            close(CloseReason.AUTHENTICATION, "the QUIC handshake timed out");
        }
    }

    /** The handshake succeeded; the link takes over. */
    void linked(QuicLink established) {
        link = established;
        cancelHandshakeTimers();
        connections.linked(this, established);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (message instanceof QuicStreamChannel stream) {
            if (stream.type() == QuicStreamType.BIDIRECTIONAL) {
                stream.config().setAllowHalfClosure(false);
            }
            stream.pipeline().addLast(new StreamPreamble(this, stream));
            ctx.channel().eventLoop().register(stream);
        } else {
            if (link != null && message instanceof ByteBuf datagram) {
                link.keepAlive().onDatagram(datagram);
            }
            ReferenceCountUtil.release(message);
        }
    }

    /** The packet that is being handled contains a probe. */
    void onProbe() {
        if (peer != null) {
            peer.onProbe();
        }
    }

    /** The peer has responded to a probe. */
    void onProbeResponse(long number) {
        if (peer != null) {
            peer.onProbeResponse(number);
        }
    }

    /** Whether a further stream may wait for its preamble. */
    boolean enterPreamble() {
        return !ended && ++preambles <= Limits.MAX_PREAMBLE_STREAMS;
    }

    void leavePreamble() {
        preambles--;
    }

    /**
     * The peer has sent the tag of a stream; returns the handler that reads the rest, or null if the stream was
     * refused.
     */
    @Nullable
    ChannelHandler onStreamOpened(QuicStreamChannel stream, String tag) {
        if (ended) {
            return null;
        }
        if (link == null && authentication != null) {
            return authentication.onStreamOpened(stream, tag);
        }
        ChannelHandler reader = link == null ? null : link.onStreamOpened(stream, tag);
        if (reader == null) {
            refuse(stream);
        }
        return reader;
    }

    /** Resets a stream that this node does not accept. */
    void refuse(QuicStreamChannel stream) {
        connections.preambleDropped();
        if (ended) {
            return;
        }
        int code = CloseReason.PROTOCOL_ERROR.code();
        stream.shutdownInput(code);
        if (stream.type() == QuicStreamType.BIDIRECTIONAL) {
            stream.shutdownOutput(code);
        }
        stream.close();
        if (++refusedStreams > MAX_REFUSED_STREAMS) {
            close(CloseReason.PROTOCOL_ERROR, "the peer keeps opening streams that are not accepted");
        }
    }

    /** Sends a goodbye if this is a link, else closes. */
    void closeGracefully(CloseReason reason) {
        if (link != null) {
            link.close(reason);
        } else {
            close(reason, "the transport closes");
        }
    }

    /** Closes the connection now; its owner is notified in a later task. */
    void close(CloseReason reason, String detail) {
        end(new LinkEnd(LinkEnd.By.US, reason), reason, detail);
    }

    /** Ends the connection for a cause that lies with the peer or the path. */
    void end(LinkEnd end, CloseReason closeReason, String detail) {
        if (ended) {
            return;
        }
        ended = true;
        cancelHandshakeTimers();
        if (active || dial == null || connections.isClosing()) {
            closeChannel(closeReason);
        } else {
            // If the peer finishes the handshake at this moment, it cannot read packets protected with handshake keys.
            // So the close is sent once the connection is up; if it never is, the codec times out by itself.
            pendingCloseReason = closeReason;
        }
        connections.execute(() -> report(end, detail));
    }

    /**
     * The QUIC handshake allows no close by an application (RFC 9000, section 10.2.3). Nor does the codec send one if a
     * probe timeout fires in its midst, before a dialler's handshake is confirmed: it sends acknowledgements endlessly
     * instead. So a keep-alive first fires an overdue timeout, and the limit ends a close in which one still fires.
     */
    private void closeChannel(CloseReason closeReason) {
        connections.afterRead().flush();
        if (dial != null && channel.isActive()) {
            sendKeepAlive();
            PacketSizeLimiter.of(channel).stopAfter(MAX_CLOSING_DATAGRAMS);
        }
        channel.close(active, active ? closeReason.code() : APPLICATION_ERROR, Unpooled.EMPTY_BUFFER);
    }

    /** In a task of its own, because callers do not expect to be called back during their own call. */
    private void report(LinkEnd end, String detail) {
        log.atDebug()
                .addKeyValue("peer", remote)
                .addKeyValue("by", end.by())
                .addKeyValue("reason", end.reason())
                .log("QUIC connection ended: {}", detail);
        if (link != null) {
            connections.closed(this, link);
            link.ended(end);
            return;
        }
        connections.closed(this);
        if (authentication != null) {
            authentication.onClosed(end, detail, connections.isClosing());
        } else if (dial != null) {
            dial.onAttemptClosed(this, detail);
        }
    }

    private void cancelHandshakeTimers() {
        if (handshakeTimer != null) {
            handshakeTimer.cancel(false);
        }
        if (keepAliveTimer != null) {
            keepAliveTimer.cancel(false);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof QuicConnectionCloseEvent close) {
            peerClose = close;
            // Streams of the same packet are delivered after this event: let them come first.
            connections.execute(this::onChannelClosed);
        }
    }

    private void onChannelClosed() {
        if (peerClose == null) {
            lost(channel.isTimedOut() ? "nothing was received within the QUIC idle timeout" : "the connection broke");
        } else if (peerClose.isApplicationClose()) {
            CloseReason reason = CloseReason.ofCode(peerClose.error());
            end(new LinkEnd(LinkEnd.By.PEER, reason), CloseReason.NONE, "the peer closed it (" + reason + ")");
        } else if (link == null && peerClose.error() == APPLICATION_ERROR) {
            end(new LinkEnd(LinkEnd.By.PEER, CloseReason.NONE), CloseReason.NONE, "the peer aborted it");
        } else {
            lost("the peer closed it with transport error " + peerClose.error());
        }
    }

    /** The peer is gone without closing the connection. */
    void lost(String detail) {
        end(new LinkEnd(LinkEnd.By.LOST, CloseReason.NONE), CloseReason.NONE, detail);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        LinkageGuard.check(cause);
        // The codec closes the connection where the error is fatal; an unchecked exception is a defect of this node.
        log.atLevel(cause instanceof RuntimeException ? Level.ERROR : Level.DEBUG)
                .addKeyValue("peer", remote)
                .setCause(cause)
                .log("Error on a QUIC connection");
    }
}
