package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.HandshakeDriver;
import io.barrel.p2p.internal.protocol.handshake.AuthenticatedPeer;
import io.barrel.p2p.internal.protocol.handshake.HandshakeInput;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.PeerAddress;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownReadComplete;
import io.netty.incubator.codec.quic.QuicChannel;
import io.netty.incubator.codec.quic.QuicConnectionStats;
import io.netty.incubator.codec.quic.QuicStreamChannel;
import io.netty.incubator.codec.quic.QuicStreamType;
import io.netty.util.concurrent.Future;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The handshake over QUIC: each side writes its half to a unidirectional stream of its own.
 *
 * <p>The streams are never closed, because their end could overtake data. A FAIL delays the close instead.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails shows in the events of its channel
final class Authentication extends HandshakeDriver {

    /**
     * What the peer may send before it is authenticated, in bytes: many times what the handshake takes. The codec keeps
     * what comes out of order, as much as the windows of all streams allow.
     */
    private static final long MAX_RECEIVED = 1 << 20;

    /** How often the received bytes are checked against {@link #MAX_RECEIVED}. */
    private static final long CHECK_MILLIS = 100;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.Authentication");

    private final QuicConnection connection;
    private final ConnectionRegistry connections;
    private final @Nullable Dial dial;
    private final long startNanos;
    private boolean peerStreamTaken;
    private @Nullable Future<QuicStreamChannel> localStream;
    private @Nullable QuicStreamChannel controlStream;
    private @Nullable ChannelHandler controlReader;

    Authentication(QuicConnection connection, @Nullable Dial dial, long startNanos) {
        super(
                connection.connections().authenticator(),
                connection.connections().reports(),
                dial,
                TlsContexts.localCertificate(connection.channel().sslEngine()),
                TlsContexts.peerCertificate(connection.channel().sslEngine()),
                connection.observedAddress());
        this.connection = connection;
        this.connections = connection.connections();
        this.dial = dial;
        this.startNanos = startNanos;
    }

    @Override
    public void start() {
        super.start();
        checkReceived();
    }

    private void checkReceived() {
        if (isDone() || isClosed()) {
            return;
        }
        QuicConnectionStats stats = connection.channel().collectStats().getNow();
        if (stats != null && stats.recvBytes() > MAX_RECEIVED) {
            String detail = "the peer sent more than " + MAX_RECEIVED + " bytes before it was authenticated";
            fail(AuthFailure.MALFORMED_MESSAGE, detail);
            connection.close(CloseReason.AUTHENTICATION, detail);
            return;
        }
        connections.schedule(this::checkReceived, CHECK_MILLIS);
    }

    /** The peer has sent the tag of a stream; returns the handler that reads the rest. */
    @Nullable
    ChannelHandler onStreamOpened(QuicStreamChannel stream, String tag) {
        boolean unidirectional = stream.type() == QuicStreamType.UNIDIRECTIONAL;
        if (tag.equals(QuicConnection.AUTH_TAG) && unidirectional && !peerStreamTaken) {
            peerStreamTaken = true;
            return new InboundHandler();
        }
        if (tag.equals(QuicConnection.CONTROL_TAG) && !unidirectional && dial == null && !isDone()) {
            controlStream = stream;
            feed(new HandshakeInput.ControlStreamOpened());
        }
        if (controlReader == null) {
            connections.preambleDropped();
            fail(AuthFailure.MALFORMED_MESSAGE, "the peer opened a stream before it was authenticated");
        }
        return controlReader;
    }

    /** The stream is never ended, because the peer could see its end before it has handled what came before. */
    @Override
    protected void send(ByteBuffer bytes) {
        ByteBuf message = Unpooled.wrappedBuffer(bytes);
        if (localStream == null) {
            QuicChannel channel = connection.channel();
            localStream = channel.createStream(QuicStreamType.UNIDIRECTIONAL, new ChannelInboundHandlerAdapter());
            localStream.addListener(LinkageGuard.listener((Future<QuicStreamChannel> opened) -> {
                if (opened.isSuccess()) {
                    opened.getNow().writeAndFlush(StreamPreamble.of(opened.getNow(), QuicConnection.AUTH_TAG));
                } else {
                    connection.lost("the authentication stream could not be opened: " + opened.cause());
                }
            }));
        }
        localStream.addListener(LinkageGuard.listener((Future<QuicStreamChannel> opened) -> {
            if (opened.isSuccess()) {
                opened.getNow().writeAndFlush(message);
            } else {
                message.release();
            }
        }));
    }

    @Override
    protected void onEstablished(AuthenticatedPeer peer) {
        QuicLink link = new QuicLink(connection, peer);
        connection.linked(link);
        if (controlStream != null) {
            controlReader = link.attach(controlStream);
            link.fireLinkUp(dial);
            return;
        }
        connection
                .channel()
                .createStream(QuicStreamType.BIDIRECTIONAL, link.reader())
                .addListener(LinkageGuard.listener((Future<QuicStreamChannel> opened) -> {
                    if (opened.isSuccess()) {
                        QuicStreamChannel stream = opened.getNow();
                        stream.config().setAllowHalfClosure(false);
                        stream.writeAndFlush(StreamPreamble.of(stream, QuicConnection.CONTROL_TAG));
                        link.attach(stream);
                    } else {
                        connection.lost("the control stream could not be opened: " + opened.cause());
                    }
                    link.fireLinkUp(dial);
                }));
    }

    @Override
    protected void onError(Throwable cause) {
        LinkageGuard.check(cause);
        log.atError()
                .addKeyValue("address", remoteAddress())
                .setCause(cause)
                .log("The authentication handshake with {} failed on this node; please report this", remoteAddress());
    }

    @Override
    protected void close(CloseReason reason, String detail) {
        connection.close(reason, detail);
    }

    @Override
    protected void schedule(Runnable task, long delayMillis) {
        connections.schedule(task, delayMillis);
    }

    @Override
    protected boolean isClosed() {
        return connection.hasEnded();
    }

    @Override
    protected PeerAddress remoteAddress() {
        return connection.remoteAddress();
    }

    @Override
    protected long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    protected long elapsedNanos() {
        return System.nanoTime() - startNanos;
    }

    /** Reads the peer's stream. */
    private final class InboundHandler extends SimpleChannelInboundHandler<ByteBuf> {

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, ByteBuf message) {
            feed(message.nioBuffer());
        }

        /** The peer ended the stream. */
        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event == ChannelInputShutdownReadComplete.INSTANCE) {
                ctx.close();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            if (connection.channel().isActive()) {
                feed(new HandshakeInput.StreamEnded());
            }
        }

        /** The peer reset the stream. */
        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            LinkageGuard.check(cause);
            feed(new HandshakeInput.StreamEnded());
        }
    }
}
